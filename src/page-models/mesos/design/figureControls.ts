import type { MesosDesignFigureName, MesosDesignUrlState } from './urlState.ts'

type Field = keyof MesosDesignUrlState

/** The values that the controls of each figure change. The other figures have no controls. */
export const CONTROLLED_FIELDS_OF_FIGURE: Readonly<Partial<Record<MesosDesignFigureName, readonly Field[]>>> = {
  demand: ['now_s'],
  queues: ['now_s'],
  partition: ['now_s'],
  multiprogramming: ['now_s'],
  shared: ['split'],
  rules: ['stage'],
  global: ['load'],
  'global-cost': ['load'],
  'two-level': ['load'],
  'offers-vs-global': ['load'],
  'offers-vs-static': ['load'],
  fairness: ['rule', 'hadoop', 'pregel'],
  'fairness-map': ['hadoop', 'pregel'],
  'large-tasks': ['memory_gb'],
  master: ['offers'],
  'task-length': ['length_s'],
  timeout: ['timeout_s'],
}

/** The selected offer is missing, because it changes no result. */
const FIELD_NAMES: Readonly<Record<Exclude<Field, 'offer'>, string>> = {
  figure: 'figure',
  now_s: 'time',
  load: 'workload',
  stage: 'placement rule',
  offers: 'offers',
  split: 'number of Hadoop’s machines',
  length_s: 'task length',
  timeout_s: 'offer timeout',
  memory_gb: 'memory of the large tasks',
  rule: 'allocation rule',
  hadoop: 'size of Hadoop’s tasks',
  pregel: 'size of Pregel’s tasks',
}

/** Returns the values that a task on this figure has no control for, by their names in a sentence. */
export function readFixedDesignValues(
  state: MesosDesignUrlState,
  { rules = true, sizes = true }: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const isHidden = (field: Field) => state.figure === 'fairness' && !(field === 'rule' ? rules : sizes)
  const offered: readonly string[] = CONTROLLED_FIELDS_OF_FIGURE[state.figure]?.filter((one) => !isHidden(one)) ?? []
  const fixed = Object.entries(FIELD_NAMES).filter(([field]) => !offered.includes(field))
  return Object.fromEntries(fixed.map(([field, name]) => [name, state[field as Field]]))
}
