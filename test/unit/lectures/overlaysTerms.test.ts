// Slide 24.12 of CS162 (Fall 2017) only names the systems: "Many other lookup services: CAN, Tapestry, Pastry, Kademlia".
// The other terms come from their papers.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const TERMS = {
  CAN: ['zone', 'torus', 'neighbor', 'takeover'],
  Pastry: ['prefix', 'routing table', 'leaf set', 'numerically closest'],
  Tapestry: ['publish', 'pointer', 'root', 'surrogate routing', 'multicast'],
  Kademlia: ['XOR distance', 'k-bucket', 'iterative', 'FIND_NODE', 'FIND_VALUE', 'STORE', 'replica'],
}

function headlinesOf(system: string): string[][] {
  return ['lookup', 'join', 'failure'].map((topic) => {
    const file = `public/scenarios/overlays-${system.toLowerCase()}-${topic}.json`
    const { beats } = JSON.parse(readFileSync(file, 'utf8')) as { beats: { claim: string }[] }
    return beats.map(({ claim }) => claim.replaceAll('*', ''))
  })
}

test.each(Object.entries(TERMS))('the headlines of %s use the terms of its paper', (system, terms) => {
  const text = headlinesOf(system).flat().join(' ').toLowerCase()
  expect(terms.filter((term) => !text.includes(term.toLowerCase()))).toEqual([])
})

test.each(Object.keys(TERMS))('the first headline of each %s scenario names the system', (system) => {
  for (const [first] of headlinesOf(system)) expect(first).toContain(system)
})
