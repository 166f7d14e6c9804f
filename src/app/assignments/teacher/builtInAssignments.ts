/** The assignments in `public/lectures`, each with the ID of its topic. */
export const BUILT_IN_ASSIGNMENTS = [
  { id: 'assignment-quorums', topic: 'quorum' },
  { id: 'assignment-chord', topic: 'chord' },
  { id: 'assignment-mesos', topic: 'mesos' },
  { id: 'assignment-mapreduce', topic: 'mapreduce' },
] as const
