import type { Frame } from '../../engine/record/frame.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import type { ActionField } from '../../ui/ActionForm.tsx'
import { sidesOf } from './picture/sides.ts'

/** More names than these are counted. */
const MOST = 4

/**
 * Where a new client stands while the network is cut: on a side that has replicas. A side without clients comes first,
 * because only a new one can ask there. Its value is a replica of the side. No field while the network is whole.
 */
export function sideFields(frame: Frame<unknown>, { nodes }: QuorumConfig): ActionField[] {
  const sides = sidesOf(frame).flatMap(({ letter, members }) => {
    const replicas = members.filter((name) => nodes.includes(name))
    const [first] = replicas
    if (first === undefined) return []
    const more = replicas.length > MOST ? ` and ${replicas.length - MOST} more` : ''
    const text = `${letter}: ${replicas.slice(0, MOST).join(', ')}${more}`
    return [{ value: first, text, hasClient: members.length > replicas.length }]
  })
  const initial = sides.find(({ hasClient }) => !hasClient) ?? sides[0]
  if (initial === undefined) return []
  const options = sides.map(({ value, text }) => ({ value, text }))
  return [
    {
      name: 'beside',
      label: 'Side for a new client',
      kind: 'choice',
      options,
      initial: initial.value,
    },
  ]
}
