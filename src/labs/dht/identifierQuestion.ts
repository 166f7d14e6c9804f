import { findIdentifierLookalike, type IdentifierNotation } from '../../protocols/dht/identifierLookalikes.ts'
import { hashNameToId, isNumeral } from '../../protocols/dht/nameHashing.ts'
import type { FieldClarification } from '../../ui/controls/ActionForm.tsx'

/** Returns the confirmation that a form shows before it hashes a name that looks like an identifier. */
export function createIdentifierQuestion(text: string, notation: IdentifierNotation): FieldClarification | undefined {
  const lookalike = isNumeral(text) ? undefined : findIdentifierLookalike(text, notation)
  if (lookalike === undefined) return undefined
  const { isList, intended } = lookalike
  const asName = { label: 'Use it as a name', value: text }
  const hashing = `As a name, “${text}” hashes to identifier ${hashNameToId(text, notation.bits)}.`
  if (intended !== undefined) {
    return {
      text: `Did you mean identifier ${intended.text}? ${hashing}`,
      answers: [{ label: `Use ${intended.text}`, value: intended.text }, asName],
    }
  }
  const rule = isList
    ? 'This field takes one identifier, not a list.'
    : `Identifiers range from 0 to ${2 ** notation.bits - 1}.`
  return { text: `${rule} Did you mean a name? ${hashing}`, answers: [asName] }
}
