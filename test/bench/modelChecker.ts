import { createModelCheckQuery } from '../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../src/engine/checker/modelChecker.ts'
import { loadScenarioFromText } from '../../src/library/loadScenario.ts'
import { narratedQuorumProtocol } from '../../src/narration/quorum/protocol.ts'
import { runBaselineSearch } from './baselineSearch.ts'
import { cpu_ns, type NoteFigure } from './measure.ts'
import {
  describeQuorumModel,
  formatQuorumScenario,
  formatTimedVerdict,
  QUORUM_MODEL_PROPERTY,
  type QuorumModel,
  type TimedVerdict,
} from './quorumModel.ts'

const MODELS: readonly QuorumModel[] = [
  { readers: 1, hasWriteBack: false },
  { readers: 2, hasWriteBack: true },
]

/** The baseline stops here, after about a minute. It keeps the JSON of every state, so it would soon fill the heap. */
const MAX_BASELINE_STATES = 100_000

function timeSearch(search: () => Omit<TimedVerdict, 'seconds'>): TimedVerdict {
  globalThis.gc?.()
  const start = cpu_ns()
  const { outcome, states } = search()
  return { outcome, states, seconds: (cpu_ns() - start) / 1e9 }
}

/**
 * Target: the verdict takes at most a thirtieth of the time of a simple search that stores each state as JSON. That
 * search finishes only the model with one get. With two gets, its time until it gives up is a lower bound.
 */
export async function benchmarkTimeToVerdict(note: NoteFigure): Promise<void> {
  console.log('\nModel checker: CPU time to the verdict, against a search that stores each state as JSON')
  for (const model of MODELS) {
    const scenario = await loadScenarioFromText(formatQuorumScenario(model))
    const query = () => createModelCheckQuery(narratedQuorumProtocol, scenario, 0, { property: QUORUM_MODEL_PROPERTY })
    const baseline = timeSearch(() => runBaselineSearch(scenario, QUORUM_MODEL_PROPERTY, MAX_BASELINE_STATES))
    const checker = timeSearch(() => new ModelChecker(query()).search())
    const isLowerBound = baseline.outcome === 'bounded'
    if (checker.outcome !== (isLowerBound ? 'holds' : baseline.outcome))
      throw new Error(`The model checker's outcome is ${checker.outcome}, and the baseline's is ${baseline.outcome}`)
    const ratio = baseline.seconds / checker.seconds
    const rows = [
      describeQuorumModel(model),
      formatTimedVerdict('Clusterscope', checker),
      formatTimedVerdict('JSON search', baseline),
      isLowerBound
        ? `  more than ${Math.floor(ratio)} times as fast (a lower bound: the JSON search stopped without a verdict)`
        : `  ${ratio.toFixed(1)} times as fast`,
    ]
    note({ part: 'explorer', ...model, checker, baseline, ratio, isLowerBound }, rows.join('\n'))
  }
}
