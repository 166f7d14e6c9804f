/** The optional layers of the figure, in the order of the View menu. */
export const MESOS_TOGGLES = [{ name: 'files', label: 'Input files', on: true }] as const
