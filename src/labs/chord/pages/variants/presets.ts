/** A built-in scenario that shows how the variants differ. */
export interface VariantsPreset {
  readonly name: string
  readonly title: string
  /** Tells the user which difference to look for. */
  readonly hint: string
}

/** The scenarios that the page offers. The first is the default. */
export const VARIANTS_PRESETS: readonly VariantsPreset[] = [
  {
    name: 'chord-broken-two-rings',
    title: 'Bug: the ring splits in two',
    hint: 'Which versions survive when nodes 31 and 19 crash?',
  },
  {
    name: 'chord-broken-no-ring',
    title: 'Bug: one crash breaks the ring',
    hint: 'Which versions check that a new successor is alive?',
  },
  {
    name: 'chord-join-50',
    title: 'Node 50 joins the ring',
    hint: 'Which messages does each version send for one join?',
  },
  {
    name: 'chord-lost-notify',
    title: 'A lost notify only delays the join',
    hint: 'The same message is lost in all three versions',
  },
  {
    name: 'chord-replicas-15',
    title: 'Replicas survive a crash',
    hint: 'How each version recovers when node 15 crashes',
  },
]
