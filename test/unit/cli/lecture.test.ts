/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, inject, test } from 'vitest'
import { LECTURE_AND_CHAPTER_IDS } from '../../support/lectures.ts'
import { createDeck } from '../../support/slideDecks.ts'

function lecture(file, stops) {
  const input = JSON.stringify({ schema: 'clusterscope-lecture/1', title: 'T', sections: [{ title: 'S', stops }] })
  const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), 'lecture', file], {
    input,
    encoding: 'utf8',
  })
  return { status, stderr, result: stdout && JSON.parse(stdout) }
}

const claim = (at, path, equals) => ({ at, claim: `${path} is ${equals}`, check: [{ path, equals }] })

describe('lecture', { tags: ['slow'] }, () => {
  test.each(LECTURE_AND_CHAPTER_IDS)('%s has at most 90 screens, and every claim is checked and holds', (name) => {
    const { status, result, stderr } = lecture(name)
    expect({ status, failures: result.failures }).toEqual({ status: 0, failures: [] })
    expect(stderr).not.toContain('Warning')
    expect(result.screens).toBeLessThanOrEqual(90)
  })

  test('lists the false claims of runs, optional stops and pages, and exits with 1', () => {
    const successor = (at, equals) => claim(at, 'nodes.44.successor', equals)
    const { status, result } = lecture('-', [
      { title: 'Join', scenario: 'chord-join-50', beats: [successor('start', 58), successor('end', 58)] },
      { title: 'Extra', scenario: 'chord-join-50', optional: true, beats: [successor('no such step', 50)] },
      { title: 'Page', page: 'mesos/sharing', beats: [100, 99].map((count) => claim('20/nothing', 'Hadoop', count)) },
    ])
    expect(status).toBe(1)
    expect(result).toMatchObject({ title: 'T', stops: 2, screens: 5 })
    expect(result.failures.map(({ path }) => path)).toEqual([
      'sections[0].stops[0].beats[1]',
      'sections[0].stops[1].beats[0]',
      'sections[0].stops[2].beats[1]',
    ])
  })

  test('fails a task that is solved from the start, or that its solution does not solve', () => {
    const task = (equals, solution) => ({
      at: 'start',
      claim: 'Task',
      task: { goals: [{ says: 'Goal', check: [{ path: 'nodes.44.successor', equals }] }], solution },
    })
    const [crash, invalid] = ['crash', 'explode'].map((verb) => ({ actions: [{ do: verb, node: 35 }] }))
    const beats = [task(50), task(4, crash), task(4, invalid), task(4)]
    const { result } = lecture('-', [{ title: 'Join', scenario: 'chord-join-50', beats }])
    expect(result.failures.map(({ reason }) => reason)).toEqual([
      expect.stringContaining('solved before'),
      expect.stringContaining('misses the goal "Goal"'),
      expect.stringContaining('explode'),
    ])
  })

  const ownStop = (lab, config) => ({
    title: 'Own run',
    scenario: { schema: 'clusterscope/1', lab, title: 't', config, actions: [] },
    beats: [{ at: 'end', claim: 'c' }],
  })

  test('fails a stop that is too large for the page', () => {
    const { status, result } = lecture('-', [ownStop('chord', { bits: 30, nodes: { count: 1_000_000 } })])
    expect(status).toBe(1)
    expect(result.failures).toMatchObject([{ reason: expect.stringContaining('100,000') }])
  })

  test('names the stop whose code never ends', () => {
    const source = "export default { nodes: ['A', 'B'], init: () => ({}), onStart() { for (;;) {} }, onMessage() {} }"
    const { status, stderr } = lecture('-', [
      { title: 'Join', scenario: 'chord-join-50' },
      ownStop('custom', { source }),
    ])
    expect(status).toBe(2)
    expect(stderr).toMatch(/sections\[0\]\.stops\[1\]\.scenario.*Own run.*onStart/)
  })

  test('refuses an invalid file with the path of the field, and prints no result', () => {
    const { status, result, stderr } = lecture('-', [{ title: 5, scenario: 'chord-join-50' }])
    expect({ status, result }).toEqual({ status: 2, result: '' })
    expect(stderr).toContain('sections[0].stops[0].title')
  })
})

describe('lecture with a zip file', () => {
  const deckOf = (length) => createDeck(Array(length).fill(['Page']))

  test.each([
    ['a page that exists', 2, () => deckOf(2), 0, /^$/],
    ['a page that is missing', 9, () => deckOf(2), 2, /stops\[0\]\.pdf\.page.*has 2 pages, so it has no page 9/],
    ['too many pages', 1, () => deckOf(501), 2, /501 pages, but the limit is 500/],
    ['too many bytes', 1, () => new Uint8Array(100_000_001), 2, /at most 100 MB/],
    ['a damaged PDF', 1, () => strToU8('%PDF-1.7'), 2, /damaged/],
  ])('and %s', async (_, page, createPdf, expectedStatus, message) => {
    const stops = [{ title: 'Page', pdf: { file: 'a.pdf', page } }]
    const json = JSON.stringify({ schema: 'clusterscope-lecture/1', title: 'T', sections: [{ title: 'S', stops }] })
    using folder = mkdtempDisposableSync(join(tmpdir(), 'lecture-'))
    const file = join(folder.path, 'lecture.zip')
    writeFileSync(file, zipSync({ 'lecture.json': strToU8(json), 'a.pdf': await createPdf() }, { level: 0 }))
    const { status, stderr } = lecture(file)
    expect({ status, stderr }).toEqual({ status: expectedStatus, stderr: expect.stringMatching(message) })
  })
})
