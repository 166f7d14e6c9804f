import type { LabContents, LabPageEntry } from '../lab.ts'

export const overlayContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'overlays-can-lookup',
      title: 'CAN: routing through zones',
      group: 'CAN',
      keywords: 'zone torus greedy lookup key 20',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-can-join',
      title: 'CAN: a join splits a zone',
      group: 'CAN',
      keywords: 'split zone node 27 joins',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-can-failure',
      title: 'CAN: takeover after a crash',
      group: 'CAN',
      keywords: 'repair takeover zone failure',
    },
    {
      name: 'overlays-pastry-lookup',
      title: 'Pastry: prefix routing',
      group: 'Pastry',
      keywords: 'prefix leaf set lookup key 20',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-pastry-join',
      title: 'Pastry: a join builds a routing table',
      group: 'Pastry',
      keywords: 'leaf set node 27 joins',
      opensInKeySteps: true,
    },
    { name: 'overlays-pastry-failure', title: 'Pastry: routing around a crash', group: 'Pastry', keywords: 'repair' },
    {
      name: 'overlays-tapestry-lookup',
      title: 'Tapestry: publish and locate an object',
      group: 'Tapestry',
      keywords: 'prefix surrogate root pointers lookup',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-tapestry-join',
      title: 'Tapestry: a new node becomes root',
      group: 'Tapestry',
      keywords: 'surrogate multicast node 20 joins',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-tapestry-failure',
      title: 'Tapestry: the root crashes',
      group: 'Tapestry',
      keywords: 'repair republish failure',
    },
    {
      name: 'overlays-kademlia-lookup',
      title: 'Kademlia: lookup by XOR distance',
      group: 'Kademlia',
      keywords: 'xor buckets replicas put get',
      opensInKeySteps: true,
    },
    {
      name: 'overlays-kademlia-join',
      title: 'Kademlia: a join fills k-buckets',
      group: 'Kademlia',
      keywords: 'buckets refresh node 27 joins',
    },
    {
      name: 'overlays-kademlia-failure',
      title: 'Kademlia: a replica is lost',
      group: 'Kademlia',
      keywords: 'repair republish',
    },
  ],
  pages: [
    {
      id: 'compare',
      title: 'Five DHTs side by side',
      hint: 'The same lookup in Chord, CAN, Pastry, Tapestry and Kademlia',
      load: async () => (await import('./pages/compare/DhtComparisonPage.tsx')).DhtComparisonPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/compare/drawThumbnail.tsx')).drawDhtComparisonThumbnail(...args),
    },
    experiments('Measure path length, table size, failures and join cost'),
  ],
  blankScenario: 'overlays-new',
})
