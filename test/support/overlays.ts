import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedOverlayProtocol } from '../../src/narration/overlays/protocol.ts'
import { read } from './scenarios.ts'

export const overlayDocument = (config, actions = [], more = {}) => ({
  schema: 'clusterscope/1',
  lab: 'overlays',
  title: 'a test',
  config,
  actions,
  ...more,
})

export const overlayScenario = (...parts) => read(overlayDocument(...parts))

export function overlayResult(...parts) {
  const result = simulate(narratedOverlayProtocol, overlayScenario(...parts))
  const violated = Object.keys(result.properties).filter((name) => result.properties[name] === 'violated')
  return { ...result, violated, node: (id) => result.nodes.find((node) => node.id === id) }
}

/**
 * Returns the node responsible for a key, by applying each paper's definition to every live node. It shares no code
 * with the implementation.
 */
export function responsibleFor(key, nodes, { overlay, bits, digitBits = 2 }) {
  const live = nodes.filter(({ alive, member }) => alive && member)
  const least = (distance) => live.map(({ id }) => id).sort((a, b) => distance(a) - distance(b) || a - b)[0]
  if (overlay === 'kademlia') return least((id) => Number(BigInt(id) ^ BigInt(key)))
  if (overlay === 'pastry') return least((id) => Math.min(Math.abs(id - key), 2 ** bits - Math.abs(id - key)))
  if (overlay === 'tapestry') {
    // The distance has one digit per position: how far the node's digit is above the key's digit, modulo the base.
    const base = 2 ** digitBits
    const digit = (id, weight) => Math.floor(id / weight) % base
    const weights = Array.from({ length: bits / digitBits }, (_, i) => base ** i)
    return least((id) =>
      weights.reduce((sum, weight) => sum + ((digit(id, weight) - digit(key, weight) + base) % base) * weight, 0),
    )
  }
  // In CAN, a key's point is given by its bits, plus an offset of 3/8 of a cell along each axis.
  const d = live[0].zones[0].low.length
  const code = (key.toString(2).padStart(bits, '0') + '0'.repeat(d) + '1'.repeat(2 * d)).padEnd(200, '0')
  const holders = live.filter(({ zones }) => zones.some((zone) => code.startsWith(zone.code)))
  return holders.length === 1 ? holders[0].id : undefined
}
