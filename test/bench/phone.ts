import { join } from 'node:path'
import type { Browser } from '@playwright/test'
import { quantile, sum } from 'd3-array'
import { median } from './measure.ts'
import { withBuiltPage, withServedSite } from './page.ts'
import { type KeyResponse, sampleHeap, stepThroughLesson, timeFirstVisit, withPhone } from './phoneSession.ts'

type Note = (figure: Record<string, unknown>, text: string) => void

const JOIN_LESSON = 'chord-join-50'
const CORE_LESSONS = [
  JOIN_LESSON,
  'chord-lookup-42',
  'quorum-put-k14',
  'mesos-two-frameworks',
  'mapreduce-word-count',
  'mapreduce-hdfs-blocks',
]
const FIRST_VISITS = 5
const LONG_FRAME_ms = 50

const lessonUrl = (site: string, lesson: string) => `${site}#/${lesson.split('-')[0]}/${lesson}`

interface LessonResponses {
  readonly paced: readonly KeyResponse[]
  readonly quick: readonly KeyResponse[]
}

function summarize(lessons: readonly LessonResponses[]): Record<string, number> {
  const responses = lessons.flatMap(({ paced }) => paced)
  const listPresses = (wanted: string) => responses.filter(({ key }) => key === wanted).map(({ paint_ms }) => paint_ms)
  const frames = responses.flatMap(({ frames_ms }) => frames_ms)
  return {
    'forward press (ms)': median(listPresses('ArrowRight')),
    '90th percentile (ms)': quantile(listPresses('ArrowRight'), 0.9) ?? Number.NaN,
    'backward press (ms)': median(listPresses('ArrowLeft')),
    'quick press (ms)': median(lessons.flatMap(({ quick }) => quick).map(({ paint_ms }) => paint_ms)),
    'frames per second': (1000 * frames.length) / sum(frames),
    [`frames over ${LONG_FRAME_ms} ms`]: frames.filter((frame) => frame > LONG_FRAME_ms).length,
  }
}

/** Prints the figures of this build, and their ratios to the baseline if there is one. */
function report(note: Note, name: string, [figures, baseline]: readonly Record<string, number>[]): void {
  const cells = Object.entries(figures).map(([label, value]) => {
    const before = baseline?.[label]
    const comparison = before === undefined ? '' : ` (${(value / before).toFixed(2)} × ${before.toFixed(0)})`
    return `${label} ${value.toFixed(0)}${comparison}`.padEnd(label.length + 18)
  })
  note({ part: 'phone', name, figures, baseline }, `${name.padEnd(22)} ${cells.join(' ')}`)
}

/** Alternates between the sites, so that a change in the machine's load affects both. */
async function compareSites(note: Note, browser: Browser, sites: readonly string[], only: string): Promise<void> {
  const all = sites.map((): LessonResponses[] => [])
  for (const lesson of CORE_LESSONS.filter((name) => new RegExp(only).test(name))) {
    const figures: Record<string, number>[] = []
    for (const [i, site] of sites.entries()) {
      const step = (isQuick: boolean) =>
        withPhone(browser, (...phone) => stepThroughLesson(...phone, lessonUrl(site, lesson), isQuick))
      const responses = { paced: await step(false), quick: await step(true) }
      all[i].push(responses)
      figures.push(summarize([responses]))
    }
    report(note, lesson, figures)
  }
  report(note, 'all lessons', all.map(summarize))
  if (only) return

  const loads = sites.map((): [number, number][] => [])
  for (let visit = 0; visit < FIRST_VISITS; visit++)
    for (const [i, site] of sites.entries())
      loads[i].push(await withPhone(browser, (...phone) => timeFirstVisit(...phone, lessonUrl(site, JOIN_LESSON))))
  const firstFigures = loads.map((times) => ({
    'first figure (ms)': median(times.map(([figure]) => figure)),
    'lesson ready (ms)': median(times.map(([, lesson]) => lesson)),
  }))
  report(note, 'slow link', firstFigures)

  const heap_MB = await withPhone(browser, (...phone) => sampleHeap(...phone, lessonUrl(sites[0], JOIN_LESSON)))
  note(
    { part: 'phone', heap_MB },
    `heap after every 100 presses (MB): ${heap_MB.map((MB) => MB.toFixed(1)).join(', ')}`,
  )
}

/**
 * Targets: a press is painted within 100 ms, a lesson plays at 55 frames per second, and the first figure appears
 * within 3 s.
 *
 * @param baseline a built checkout of another version.
 * @param only a pattern that selects lessons. Only their key presses are then timed.
 */
export function benchmarkPhone(note: Note, baseline: string | undefined, only = ''): Promise<void> {
  console.log('\nThe core lessons on a phone, with the CPU slowed four times')
  return withBuiltPage((browser, site) =>
    baseline === undefined
      ? compareSites(note, browser, [site], only)
      : withServedSite(join(baseline, 'dist'), (other) => compareSites(note, browser, [site, other], only)),
  )
}
