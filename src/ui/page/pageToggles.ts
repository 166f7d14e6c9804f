/**
 * The parts of pages that a screen's `show` can switch, by the page's path. The manual's table of `show` keys is
 * generated from this list, and `useScreenToggles` offers only these names.
 */
export const PAGE_TOGGLES = {
  'chord/directory': [
    { name: 'modulo', label: 'Placement by key mod N', on: true },
    { name: 'ring', label: 'Placement on a ring', on: true },
    { name: 'rule', label: 'The placement rule for one example key', on: true },
    { name: 'load', label: 'The busiest node of the ring, if "modulo" is off. A click then adds a node.', on: false },
    { name: 'comparison', label: 'Comparison of the lookup methods', on: true },
  ],
  'overlays/compare': [{ name: 'means', label: 'Mean costs in place of the figures', on: false }],
  'mesos/design': [
    { name: 'rules', label: 'Choice of the allocation rule', on: true },
    { name: 'sizes', label: 'Controls for the task sizes', on: true },
    { name: 'ownSizes', label: 'The task sizes that the student has found in a task', on: false },
  ],
  'mapreduce/hdfs-standby': [{ name: 'editLog', label: 'Edit log', on: true }],
} as const

export type PageToggleName = 'controls' | (typeof PAGE_TOGGLES)[keyof typeof PAGE_TOGGLES][number]['name']
