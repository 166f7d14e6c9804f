import type { LabContents, LabPageEntry } from '../lab.ts'

/** The group headings of the Chord scenarios, in the order of the lecture. */
const FINGERS = 'Finger tables'
const STORAGE = 'Fault tolerance and load balancing'
const LARGE = 'Larger rings'
const BROKEN = 'Known bugs in the original Chord (Zave)'

/** Scenarios with a goal, ordered from easy to hard. */
const CHALLENGES = 'Challenges'

/**
 * Returns the scenarios and pages of the Chord lab.
 *
 * @param experiments creates the entry for the shared experiments page. Its argument is the hint that the scenario
 * picker shows.
 */
export const chordContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'chord-join-50',
      title: 'Node 50 joins the ring',
      keywords: 'join(50) stabilize stabilization notify predecessor successor',
    },
    { name: 'chord-key-mapping', title: 'Consistent hashing maps keys to nodes', keywords: 'key to node mapping' },
    { name: 'chord-lookup-37', title: 'A lookup follows successors', keywords: 'lookup(37) hops' },
    { name: 'chord-lost-notify', title: 'A lost notify only delays the join', keywords: 'drop message stabilize' },
    {
      name: 'chord-fingers-80',
      title: 'The finger table of node 80',
      group: FINGERS,
      keywords: 'fingers',
      opensInKeySteps: true,
    },
    { name: 'chord-lookup-42', title: 'Fingers vs. successors', group: FINGERS, keywords: 'lookup(42) key 42 from 80' },
    { name: 'chord-lookup-54', title: 'Fingers shorten a lookup', group: FINGERS, keywords: 'lookup(54)' },
    {
      name: 'chord-successor-lists',
      title: 'Successor lists repair the ring',
      group: STORAGE,
      keywords: 'concatenate stabilize crash fault tolerance',
      opensInKeySteps: true,
    },
    {
      name: 'chord-replicas-15',
      title: 'Replicas survive a crash',
      group: STORAGE,
      keywords: 'node 15 fails key 14 replication successor list failure durability',
    },
    { name: 'chord-virtual-nodes', title: 'Virtual nodes balance the load', group: STORAGE, keywords: 'load balance' },
    { name: 'chord-64-nodes', title: 'A slow lookup among 64 nodes', group: LARGE, keywords: 'fingers log N' },
    {
      name: 'chord-half-fails',
      title: 'Half of 1,024 nodes crash',
      group: LARGE,
      keywords: 'successor list robustness failure',
    },
    {
      name: 'chord-4096-nodes',
      title: 'A fast lookup among 4,096 nodes',
      group: LARGE,
      keywords: 'fingers log N scale',
    },
    { name: 'chord-broken-two-rings', title: 'Bug: the ring splits in two', group: BROKEN },
    { name: 'chord-broken-two-rings-corrected', title: 'Corrected: the ring does not split', group: BROKEN },
    { name: 'chord-broken-no-ring', title: 'Bug: one crash breaks the ring', group: BROKEN },
    { name: 'chord-broken-no-ring-corrected', title: 'Corrected: the ring survives the crash', group: BROKEN },
    {
      name: 'chord-challenge-unheard',
      title: 'Hide node 50 from node 58',
      group: CHALLENGES,
      keywords: 'goal lose message join notify',
    },
    {
      name: 'chord-challenge-two-copies',
      title: 'Lose a key that has two replicas',
      group: CHALLENGES,
      keywords: 'goal replicas crash durability',
    },
    {
      name: 'chord-challenge-passed-over',
      title: 'Make a lookup skip node 50',
      group: CHALLENGES,
      keywords: 'goal lookup wrong lose message',
    },
    {
      name: 'chord-challenge-no-ring',
      title: 'Break the ring with one crash',
      group: CHALLENGES,
      keywords: 'goal Zave crash',
    },
  ],
  pages: [
    {
      id: 'exercise',
      title: 'Enter your own exercise',
      hint: 'Finger tables, lookups, joins and failures on a ring that you type',
      load: async () => (await import('./pages/exercise/ChordExercisePage.tsx')).ChordExercisePage,
    },
    {
      id: 'directory',
      title: 'Which node has the key?',
      hint: 'From a central directory to consistent hashing',
      load: async () => (await import('./pages/directory/DirectoryPage.tsx')).DirectoryPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/directory/drawThumbnail.tsx')).drawDirectoryThumbnail(...args),
    },
    {
      id: 'lookup-success',
      title: 'Successor lists and crashes',
      hint: 'How many lookups succeed when many nodes crash at once',
      load: async () => (await import('./pages/lookup-success/LookupSuccessPage.tsx')).loadLookupSuccessPage(),
      drawThumbnail: async (_, size) =>
        (await import('./pages/lookup-success/drawThumbnail.ts')).drawLookupSuccessThumbnail(size),
    },
    {
      id: 'variants',
      title: 'Three versions of Chord compared',
      hint: 'Run one scenario with the protocol from the slides, the paper and Zave',
      load: async () => (await import('./pages/variants/ChordVariantsPage.tsx')).ChordVariantsPage,
    },
    {
      id: 'hashing-exercise',
      title: 'Enter a consistent hashing exercise',
      hint: 'Your servers and keys, compared with mod N',
      load: async () => (await import('./pages/hashing-exercise/HashingExercisePage.tsx')).HashingExercisePage,
    },
    experiments('Measure path length, load balance, failures and churn'),
  ],
  blankScenario: 'chord-new',
})
