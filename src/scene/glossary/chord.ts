import type { Glossary } from './terms.ts'

export const chordGlossaryTerms: Glossary = {
  'consistent hashing':
    'A way to assign keys to nodes by placing both on a ring. When a node joins or leaves, only the keys next to that node move.',
  successor: 'The next node clockwise on the ring. A key is stored on the first node at or after its identifier.',
  'predecessor|pred':
    'The previous node on the ring. A node is responsible for the keys after its predecessor, up to its own identifier.',
  'successor list':
    'The next few nodes clockwise. If a node’s successor fails, the first live node in the list replaces it.',
  'stabilization|stabilize':
    'Chord’s periodic repair. A node asks its successor whether another node lies between them. If so, that node becomes the new successor. The node then notifies its successor.',
  'notify|notifies': 'The message by which a node tells its successor “I may be your predecessor.”',
  'finger table|finger':
    'A node’s table of shortcuts. Finger i of node n is the first node at or after n + 2^i, so a lookup needs O(log N) hops among N nodes.',
  'closest preceding finger|closest preceding node':
    'The node in the finger table that lies closest before a key on the ring. A lookup for the key is forwarded to this node.',
  churn: 'The continual change in a system’s membership as nodes join and leave.',
  'virtual node': 'One of several ring positions held by the same machine. Virtual nodes spread the load more evenly.',
  'hot spot': 'A node that receives far more requests than the others.',
}
