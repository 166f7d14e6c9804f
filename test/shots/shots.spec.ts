import { labPages } from '../e2e/locators/labPages.ts'
import { enterPresenterMode, open, setPreferences, test } from '../e2e/support/fixtures.ts'

// `npm run shots` writes a screenshot of every page in every layout to shots/, for manual review.
test.use({ contextOptions: { reducedMotion: 'reduce' }, fresh: true })

/** `list` marks a navigation page, which has no presenter mode. `key` is a shortcut that opens a panel over the run. */
const pages: readonly {
  readonly name: string
  readonly place: string
  readonly list?: true
  readonly key?: string
}[] = [
  { name: 'home', place: '', list: true },
  { name: 'lecture-1', place: '#/lecture-1', list: true },
  { name: 'lecture-2', place: '#/lecture-2', list: true },
  { name: 'chord', place: '#/chord/chord-join-50/10' },
  { name: 'chord-fingers', place: '#/chord/chord-lookup-42/4' },
  { name: 'chord-finger-table', place: '#/chord/chord-fingers-80/17' },
  { name: 'chord-large', place: '#/chord/chord-4096-nodes/6' },
  { name: 'chord-directory', place: '#/chord/directory/keys/32/1/14/1/+50-15' },
  { name: 'chord-variants', place: '#/chord/variants/chord-broken-two-rings/30' },
  { name: 'chord-experiments', place: '#/chord/experiments/path-length' },
  { name: 'overlays-can', place: '#/overlays/overlays-can-join/6' },
  { name: 'overlays-pastry', place: '#/overlays/overlays-pastry-lookup/4' },
  { name: 'overlays-tapestry', place: '#/overlays/overlays-tapestry-lookup/10' },
  { name: 'overlays-kademlia', place: '#/overlays/overlays-kademlia-lookup/5' },
  { name: 'threads-counter', place: '#/threads/threads-counter/12' },
  { name: 'threads-philosophers', place: '#/threads/threads-philosophers/35' },
  { name: 'threads-condition', place: '#/threads/threads-condition/24' },
  { name: 'stack', place: '#/stack/stack-machine-dies/616' },
  { name: 'raft', place: '#/raft/raft-minority/30' },
  { name: 'tiers', place: '#/tiers/tiers-hedged/20' },
  { name: 'quorum', place: '#/quorum/quorum-put-at-3-get-at-3/24' },
  { name: 'quorum-futures', place: '#/quorum/quorum-new-then-old/12', key: 'w' },
  { name: 'quorum-challenge', place: '#/quorum/quorum-challenge-old-value/0' },
  { name: 'quorum-merkle', place: '#/quorum/quorum-merkle/63' },
  { name: 'quorum-cut', place: '#/quorum/quorum-cap-stock/14' },
  { name: 'quorum-explore', place: '#/quorum/explore/n=5&w=2&r=2&p=0.01&lost=0' },
  { name: 'mesos', place: '#/mesos/mesos-two-frameworks/26' },
  { name: 'overlays-compare', place: '#/overlays/compare/step=2' },
  { name: 'mesos-four', place: '#/mesos/four/bursts/10' },
  { name: 'mesos-sharing', place: '#/mesos/sharing/180/refuse' },
  { name: 'mesos-grain', place: '#/mesos/grain/60' },
  { name: 'tiers-slowest', place: '#/tiers/slowest' },
  { name: 'tiers-rent', place: '#/tiers/rent' },
  { name: 'tiers-deluge', place: '#/tiers/deluge' },
  { name: 'tiers-stacks', place: '#/tiers/stacks' },
  { name: 'mapreduce', place: '#/mapreduce/mapreduce-word-count/124' },
  { name: 'mapreduce-result', place: '#/mapreduce/result/declaration/plain/people' },
  { name: 'mapreduce-hdfs', place: '#/mapreduce/mapreduce-hdfs-silent/96' },
  { name: 'mapreduce-hdfs-read', place: '#/mapreduce/mapreduce-hdfs-write/61' },
]

const layouts = [
  { width: 1440, height: 900 },
  { width: 1920, height: 1080, presenter: true },
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]

for (const { name, place, list, key } of pages) {
  for (const { width, height, presenter } of layouts) {
    if (presenter && list) continue
    for (const theme of ['light', 'dark'] as const) {
      const shot = `${name}-${width}x${height}${presenter ? '-presenter' : ''}-${theme}`
      test(shot, async ({ page }) => {
        await page.setViewportSize({ width, height })
        await setPreferences(page, { theme })
        await open(page, place)
        // Wait until the page has recorded or computed its content.
        if (name === 'chord-variants') await page.locator('[data-variant] svg').first().waitFor()
        if (name === 'chord-experiments') await labPages.experimentDone(page).waitFor()
        if (name === 'mesos-four' || name === 'mesos-grain')
          await page.locator('[data-scheduler] svg').first().waitFor()
        if (name.startsWith('threads')) await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' })
        if (name === 'tiers') await page.locator('[data-tail="1"]').waitFor()
        if (name === 'overlays-compare' || name === 'tiers-slowest') await page.locator('[data-computed]').waitFor()
        if (name === 'mesos-sharing') await page.locator('[data-computed] [data-future]').waitFor()
        if (name === 'mapreduce-result') await page.locator('[data-holds="true"]').first().waitFor()
        if (presenter) await enterPresenterMode(page)
        if (key) await page.keyboard.press(key)
        if (key === 'w') await page.locator('[data-order]').first().waitFor()
        // Wait two frames, so that figures have adapted to the size of their containers.
        await page.waitForFunction(
          () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(true)))),
        )
        await page.screenshot({ path: `shots/${shot}.png` })
      })
    }
  }
}
