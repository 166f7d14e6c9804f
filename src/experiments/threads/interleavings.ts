import { sum } from 'd3-array'
import { type ScenarioParseResult, validateScenario } from '../../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION } from '../../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { describeThreadsOutcomeFromCode } from '../../narration/threads/outcomeText.ts'
import { THREAD_PROGRAMS } from '../../protocols/threads/code.ts'
import type { ThreadsScenario } from '../../protocols/threads/config.ts'
import { MAX_THREAD_ROUNDS, THREAD_PROGRAM_NAMES, type ThreadProgramName } from '../../protocols/threads/config.ts'
import { formatAllowedThreadCount, threadsScenarioFormat } from '../../protocols/threads/format.ts'
import { threadInterleavingsOf } from '../../protocols/threads/interleavings.ts'
import { chartAxisFromZero, defineLineChart, linearChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ParameterValues } from '../experiment.ts'
import { invalidParameterValueError } from '../parameterErrors.ts'
import { defineChoiceParameter, defineIntegerParameter } from '../parameters.ts'

/** The search stops after this many states, because they take about half a gigabyte of memory. */
const MAX_STATES = 500_000

function scenarioOf({ program: both, threads, rounds }: ParameterValues): ScenarioParseResult {
  const [program, variant] = String(both).split('-')
  const config = { program, variant, rounds, ...(threads !== 0 && { threads }) }
  return validateScenario(
    { schema: SCENARIO_SCHEMA_VERSION, lab: 'threads', title: 'All interleavings', config, actions: [] },
    { threads: threadsScenarioFormat },
  )
}

/** Counts the interleavings of a multithreaded program, grouped by their outcome. */
export default defineExperiment({
  name: 'threads/orders',
  title: 'All interleavings of a program',
  summary: 'Counts the interleavings of a multithreaded program, and how many of them end in an error or a deadlock.',
  parameters: [
    defineChoiceParameter(
      'program',
      'The program and its variant.',
      'counter-plain',
      THREAD_PROGRAM_NAMES.flatMap((name) =>
        Object.keys(THREAD_PROGRAMS[name].variants).map((variant) => `${name}-${variant}`),
      ),
    ),
    defineIntegerParameter(
      'threads',
      'Number of threads, such as philosophers or customers. Enter 0 to use the program’s default.',
      0,
      7,
      0,
    ),
    defineIntegerParameter('rounds', 'How many times each thread repeats its work.', 1, MAX_THREAD_ROUNDS),
  ],
  figures: {
    states: 'Number of reachable states.',
    results: 'Number of distinct results.',
    orders: 'Number of interleavings. Omitted if a run can loop forever.',
    wrongOrders: 'Number of interleavings that end in an error or a deadlock.',
    wrongByChance: 'Probability of an error or a deadlock if the scheduler picks threads at random.',
  },
  charts: [
    defineLineChart(
      'Reachable states by distance from the start',
      linearChartAxis('Lines executed (shortest path)'),
      chartAxisFromZero('States'),
      ['states'],
    ),
  ],
  validate(values) {
    if (scenarioOf(values).ok) return []
    // Only the number of threads can be invalid, because the other parameters are fully checked by their own bounds.
    const [program] = String(values.program).split('-')
    const { threads } = THREAD_PROGRAMS[program as ThreadProgramName]
    return [invalidParameterValueError('threads', formatAllowedThreadCount(threads), values.threads)]
  },
  async run(values, yieldControl) {
    const read = scenarioOf(values)
    if (!read.ok) throw new RangeError(read.errors[0]?.text)
    const search = threadInterleavingsOf(read.scenario as ThreadsScenario)
    while (!search.search(100)) {
      if (search.states > MAX_STATES)
        return {
          summary: {},
          series: [],
          note: `The program has more than ${formatWithSeparators(MAX_STATES)} states. Use fewer threads or rounds.`,
        }
      await yieldControl(search.states / MAX_STATES)
    }
    const all = search.all(0)
    const wrong = all.results.filter(({ isWrong }) => isWrong)
    const counted = all.count !== undefined && {
      orders: Number(all.count),
      wrongOrders: sum(wrong, ({ count }) => Number(count)),
      wrongByChance: sum(wrong, ({ chance }) => Number(chance)),
    }
    const results = all.results.map(
      (result) =>
        `${describeThreadsOutcomeFromCode(result.words)} (${result.count?.toLocaleString('en') ?? 'infinitely many'})`,
    )
    return {
      summary: { states: all.states, results: all.results.length, ...counted },
      series: [{ name: 'states', points: all.levels.map(({ states }, level) => [level, states]) }],
      note: `Results, with the number of interleavings for each: ${results.join('; ')}.`,
    }
  },
})
