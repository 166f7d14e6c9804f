import { join, resolve } from 'node:path'
import { median, type NoteFigure } from '../measure.ts'
import { withBuiltPage, withServedSite } from '../page.ts'
import { COMMAND_LINE_WAITS } from './commandLine.ts'
import { EXPORT_WAITS } from './exports.ts'
import { LECTURE_WAITS } from './lecture.ts'
import { PAGE_WAITS } from './pages.ts'
import { RUN_PAGE_WAITS } from './runPage.ts'
import { SINGLE_FILE_WAIT } from './singleFile.ts'
import type { Build, Wait } from './wait.ts'

const WAITS: readonly Wait[] = [
  ...LECTURE_WAITS,
  SINGLE_FILE_WAIT,
  ...EXPORT_WAITS,
  ...RUN_PAGE_WAITS,
  ...PAGE_WAITS,
  ...COMMAND_LINE_WAITS,
]

/** Alternates between the builds, so that a change in the machine's load affects both. */
async function compareBuilds(note: NoteFigure, wait: Wait, all: readonly Build[]): Promise<void> {
  const { name, target, rounds = 3, isNew } = wait
  const builds = isNew ? all.slice(0, 1) : all
  const times_ms = builds.map((): number[] => [])
  for (let round = 0; round < rounds; round++)
    for (const [i, build] of builds.entries()) times_ms[i].push(await wait.measure(build))
  const [time_ms, baseline_ms] = times_ms.map(median)
  const ratio = baseline_ms && time_ms / baseline_ms
  const row = [
    name.padEnd(58),
    `${time_ms.toFixed(0)} ms`.padStart(9),
    ratio ? `${ratio.toFixed(2)} × ${baseline_ms.toFixed(0)} ms`.padEnd(16) : '',
    ratio && target ? `target ${target}: ${ratio <= target ? 'met' : 'missed'}` : '',
  ]
  note({ part: 'waits', name, time_ms, baseline_ms, ratio, target }, row.join('  ').trimEnd())
}

/**
 * @param baseline a built checkout of another version.
 * @param only a pattern that selects waits by their names.
 */
export function benchmarkWaits(note: NoteFigure, baseline: string | undefined, only = ''): Promise<void> {
  console.log('\nWaits of users. A star means that the CPU is slowed four times.')
  const measureAll = async (builds: readonly Build[]) => {
    for (const wait of WAITS) if (new RegExp(only, 'i').test(wait.name)) await compareBuilds(note, wait, builds)
  }
  return withBuiltPage((browser, site) => {
    const current = { folder: resolve('.'), site, browser }
    if (baseline === undefined) return measureAll([current])
    return withServedSite(join(baseline, 'dist'), (other) =>
      measureAll([current, { folder: resolve(baseline), site: other, browser }]),
    )
  })
}
