import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { read } from './scenarios.ts'

export const sparkScenario = (config: object, faults: readonly object[] = []): Scenario =>
  read({ schema: 'clusterscope/1', lab: 'spark', title: 'Spark', config, actions: [{ do: 'submit' }, ...faults] })

const CHANGING_PROGRAM = `let factor = 1
const products = sc.parallelize([1, 2], 2).map((x) => x * factor).cache()
products.count()
factor = 10
products.collect()`

/** Executor E2 crashes between the two actions, so its cached partition is recomputed with the new factor. */
export const sparkScenarioWithWrongResult = (): Scenario =>
  sparkScenario({ executors: 2, program: CHANGING_PROGRAM }, [{ do: 'crash', node: 'E2', at_ms: 900 }])
