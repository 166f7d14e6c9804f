export const JOB_FIGURE_TOGGLES = [
  { name: 'phases', label: 'Phase headings', on: true },
  { name: 'pairs', label: 'Keys and values', on: true },
  { name: 'mapOutput', label: 'Partitioned map output', on: true },
  { name: 'reducers', label: 'Reducers and output files', on: true },
  { name: 'loads', label: 'Number of pairs at each reducer', on: false },
  { name: 'lanes', label: 'Shuffle lines', on: true },
  { name: 'progress', label: 'Progress bars and barrier', on: true },
  { name: 'shuffle', label: 'Always enlarge the shuffle', on: false },
  { name: 'allPhases', label: 'All pairs beside the results', on: false },
] as const

export type JobToggleName = (typeof JOB_FIGURE_TOGGLES)[number]['name'] | 'nodes' | 'overview' | 'schedule' | 'workers'
