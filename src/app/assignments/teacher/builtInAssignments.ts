import { readAssignmentFiles } from '../../standalone/singleFileHtml.ts'

/** The assignments in `public/lectures`, each with the ID of its topic. A students' HTML file has none of them. */
export const BUILT_IN_ASSIGNMENTS = [
  { id: 'assignment-quorums', topic: 'quorum' },
  { id: 'assignment-chord', topic: 'chord' },
  { id: 'assignment-mesos', topic: 'mesos' },
  { id: 'assignment-mapreduce', topic: 'mapreduce' },
].filter(({ id }) => !import.meta.env.IS_SINGLE_FILE || `lectures/${id}.json` in readAssignmentFiles())
