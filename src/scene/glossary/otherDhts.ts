import type { Glossary } from '../terms.ts'

export const otherDhtTerms: Glossary = {
  overlay: 'A logical network of nodes and their routing links, built on top of the physical network.',
  zone: 'In CAN, the region of the coordinate space that one node owns. The node stores the keys whose points lie in its zone.',
  neighbor: 'In CAN, a node whose zone shares a border with another node’s zone.',
  torus:
    'A space whose opposite edges are joined, so that a path that leaves on the right re-enters on the left.',
  prefix:
    'The leading digits of an identifier. Pastry and Tapestry match at least one more digit of the key with most hops.',
  'leaf set':
    'In Pastry, the nodes whose identifiers are closest to a node’s own, on both sides. The leaf set decides the last hop.',
  'routing table':
    'In Pastry and Tapestry, a table with one node for each length of shared prefix and each possible next digit.',
  root: 'In Tapestry, the node at which all routes to an identifier end.',
  'surrogate routing|surrogate':
    'Tapestry’s rule for a missing digit: if no node has the required digit, the route continues with the next digit that exists.',
  'k-bucket|bucket':
    'In Kademlia, a list of up to k contacts whose distances from the node have the same highest bit. Buckets in the nearest subtree may hold more.',
  'nearest subtree':
    'In Kademlia, the smallest subtree around a node that has at least k nodes. The node keeps all of them as contacts.',
  contact: 'In Kademlia, another node that a node knows and can query.',
  'XOR distance|XOR':
    'Kademlia’s distance between two identifiers: their bitwise exclusive or, read as a number.',
}
