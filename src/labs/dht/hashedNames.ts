import { useMemo } from 'react'
import type { Scenario, UnvalidatedAction } from '../../engine/scenario/scenario.ts'
import {
  listNamedIdentifiers,
  type NamedIdentifier,
  replaceNamesWithHashedIds,
} from '../../protocols/dht/hashedNames.ts'
import { detectNameResemblingId, type IdentifierNotation } from '../../protocols/dht/identifierLookalikes.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { hashNameToId, isHexOrBinaryNumber, isNumeral } from '../../protocols/dht/nameHashing.ts'
import { type DhtNotation, parseIdInNotation } from '../../protocols/dht/notation.ts'
import { scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { performAction } from '../../store/session/performAction.ts'
import { getRunOfMainSession, useSession } from '../../store/session/session.ts'
import type { QuestionAboutAmbiguousInput } from '../../ui/controls/actionFields.ts'

/** Returns the names of the nodes and keys in the current branch. */
export function useHashedNames(): readonly NamedIdentifier[] {
  const scenario: Scenario | undefined = useSession(({ opened }) => opened && scenarioOfCurrentBranch(opened))
  return useMemo(() => (scenario === undefined ? [] : listNamedIdentifiers(scenario)), [scenario])
}

export const findNodeNameById = (names: readonly NamedIdentifier[], id: DhtId): string | undefined =>
  names.find(({ kind, identifier }) => kind === 'node' && identifier === id)?.name

type IdentifierKind = NamedIdentifier['kind']

function parseIdInNotationOfRun(text: string, kind: IdentifierKind): DhtId | undefined {
  const config = getRunOfMainSession()?.scenario.config as { readonly notation?: DhtNotation } | undefined
  return parseIdInNotation(text.trim(), kind, config?.notation)
}

/** Creates a form field that accepts an identifier or a name. */
export const createIdentifierFormField = (bits: number, kind: IdentifierKind = 'node') =>
  ({
    kind: 'text',
    hint: `0 to ${2 ** bits - 1}, or a name`,
    ask: (text: string) =>
      parseIdInNotationOfRun(text, kind) === undefined ? confirmUnlessKnown(text.trim(), bits) : undefined,
  }) as const

/**
 * Returns a question such as "Did you mean identifier 44?" if the text looks like a mistyped identifier. Skips the
 * question for a name that the scenario already uses, because the user has already confirmed that name or seen a
 * warning about it.
 */
function confirmUnlessKnown(text: string, bits: number): QuestionAboutAmbiguousInput | undefined {
  const opened = getRunOfMainSession()
  const scenario = opened && scenarioOfCurrentBranch(opened)
  if (scenario !== undefined && listNamedIdentifiers(scenario).some(({ name }) => name === text)) return undefined
  return createIdentifierQuestion(text, { ...(scenario as Scenario<object> | undefined)?.config, bits })
}

/** Parses the text of an identifier field as a number, or else returns it as a name. */
export const parseIdentifierOrName = (text = '', kind: IdentifierKind = 'node'): DhtId | string =>
  isNumeral(text.trim()) ? Number(text) : (parseIdInNotationOfRun(text, kind) ?? text.trim())

/**
 * Returns a line such as "“0x2c” is identifier 44." for hexadecimal or binary input. Error messages use decimal
 * identifiers, so the user might not recognize the node otherwise.
 */
export function describeIdentifierInDecimal(text = ''): string[] {
  const input = text.trim()
  return isHexOrBinaryNumber(input) ? [`“${input}” is identifier ${Number(input)}.`] : []
}

/**
 * Hashes the names in an action to identifiers, then performs it.
 *
 * @param typedNode the action's node as the user typed it.
 */
export const performActionWithHashedNames = (action: UnvalidatedAction, bits: number, typedNode?: string): boolean =>
  performAction(replaceNamesWithHashedIds(action, bits), 1, describeIdentifierInDecimal(typedNode))

/**
 * Returns the question that a form asks if the text is not a valid identifier but resembles one. The user can correct
 * the text or use it as a name. Returns undefined for other text.
 */
function createIdentifierQuestion(text: string, notation: IdentifierNotation): QuestionAboutAmbiguousInput | undefined {
  const lookalike = isNumeral(text) ? undefined : detectNameResemblingId(text, notation)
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
