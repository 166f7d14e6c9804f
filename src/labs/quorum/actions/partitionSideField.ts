import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { ActionFormField } from '../../../ui/controls/ActionForm.tsx'
import { letteredPartitionSides } from '../model/partitionSides.ts'

/** Further names are shown only as a count. */
const MAX_LISTED_NAMES = 4

/**
 * Returns the form field that selects a new client's side of the partition, or no field if there is no partition. Each
 * option is a side that has replicas, and its value is one of those replicas. The default is a side without clients,
 * because only a new client can send requests there.
 */
export function partitionSideFields(frame: Frame<unknown>, { nodes }: QuorumConfig): ActionFormField[] {
  const sides = letteredPartitionSides(frame).flatMap(({ letter, members }) => {
    const replicas = members.filter((name) => nodes.includes(name))
    const [first] = replicas
    if (first === undefined) return []
    const more = replicas.length > MAX_LISTED_NAMES ? ` and ${replicas.length - MAX_LISTED_NAMES} more` : ''
    const text = `${letter}: ${replicas.slice(0, MAX_LISTED_NAMES).join(', ')}${more}`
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
