import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, loadAllProtocols } from '../../src/narration/registry.ts'
import { publicScenario, read } from '../support/scenarios.ts'
import { cpu_ns, median, type NoteFigure } from './measure.ts'

const LINK_COUNTS = [1_000, 10_000] as const
const LINKS_PER_PAGE = 5
const ROUNDS = 5

/** Returns the lesson's ten iterations of PageRank on a larger graph. Every page has incoming and outgoing links. */
function pageRankScenario(links: number, round: number): Scenario {
  const pages = links / LINKS_PER_PAGE
  const text = Array.from({ length: links }, (_, i) => {
    const [page, link] = [Math.floor(i / LINKS_PER_PAGE), i % LINKS_PER_PAGE]
    return `${page} ${(page * (2 * link + 1) + link + 1) % pages}\n`
  }).join('')
  const { executors, program } = publicScenario('spark-pagerank').config as { executors: number; program: string }
  // The sandbox caches a program's lineage. A different comment in each round prevents that.
  const config = { executors, program: `${program}// round ${round}\n`, input: { text } }
  return read({ schema: 'clusterscope/1', lab: 'spark', title: 'PageRank', config, actions: [{ do: 'submit' }] })
}

/** Returns the CPU time for validating and recording the scenario, in milliseconds. */
function measureRecording(links: number, round: number): number {
  const start = cpu_ns()
  const recorder = new Recorder(getLoadedProtocol('spark'), pageRankScenario(links, round))
  recorder.advance(Number.POSITIVE_INFINITY)
  const time_ms = (cpu_ns() - start) / 1e6
  const { results } = resultOfRecorder(recorder) as unknown as { results: unknown[][] }
  if (results[0]?.length !== links / LINKS_PER_PAGE) throw new Error(`PageRank over ${links} links did not finish`)
  return time_ms
}

/** Targets: 1,000 links are recorded in under 2 s, and ten times as many links cost at most 13 times as much. */
export async function benchmarkSparkPageRank(note: NoteFigure): Promise<void> {
  console.log('\nSpark: CPU time to record ten iterations of PageRank')
  await loadAllProtocols()
  const first_ms = measureRecording(LINK_COUNTS[0], 0)
  const rounds = Array.from({ length: ROUNDS }, (_, i) => LINK_COUNTS.map((links) => measureRecording(links, i + 1)))
  const [small_ms = 0, large_ms = 0] = LINK_COUNTS.map((_, size) => median(rounds.map((times) => times[size] ?? 0)))
  const grown = large_ms / small_ms
  const lines = [
    ` 1,000 links  ${small_ms.toFixed(0).padStart(6)} ms  (the first run, without a warm-up: ${first_ms.toFixed(0)} ms)`,
    `10,000 links  ${large_ms.toFixed(0).padStart(6)} ms  ${grown.toFixed(1)} × the time for 1,000 links`,
  ]
  note({ part: 'spark', first_ms, small_ms, large_ms, grown }, lines.join('\n'))
}
