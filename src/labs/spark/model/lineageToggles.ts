/** The layers of the figure. */
export const LINEAGE_TOGGLES = [
  { name: 'stages', label: 'Stages', on: true },
  { name: 'dependencies', label: 'Dependencies and shuffle files', on: true },
  { name: 'records', label: 'Records', on: true },
  { name: 'locations', label: 'The executor of each partition', on: true },
  { name: 'tasks', label: 'The tasks of this step', on: true },
  { name: 'messages', label: 'Messages', on: true },
  { name: 'everyRdd', label: 'A column for every unnamed RDD', on: false },
] as const
