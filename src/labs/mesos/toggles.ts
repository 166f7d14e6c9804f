/** The toggles of the View menu, which show or hide optional parts of the figure. */
export const MESOS_TOGGLES = [{ name: 'files', label: 'Input files', on: true }] as const
