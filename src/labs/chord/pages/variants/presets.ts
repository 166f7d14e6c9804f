/** Built-in scenarios that show how the variants differ. The first is the default. `hint` says what to look for. */
export const CHORD_VARIANTS_PAGE_SCENARIOS = [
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
] as const
