import { invalidInputResult, type ParsedInput } from '../../engine/text/parsedInput.ts'
import { expandPastedRepeats, parseNamedIntegerLists, parsePastedIntegers } from '../../engine/text/pastedList.ts'
import { normalizePastedText } from '../../engine/text/pastedNumber.ts'
import { sumOfVotes } from '../../experiments/quorum/voting.ts'

export const TYPED_QUORUM_LIMITS = { replicas: 25, totalVotes: 100 } as const

/** Reads votes such as "2, 1, 1", "2, 4 × 1" or "N1: 2, N2: 1". */
function parseVoteCounts(text: string): ParsedInput<number[]> {
  const rules = { min: 0, max: TYPED_QUORUM_LIMITS.totalVotes, maxCount: TYPED_QUORUM_LIMITS.replicas }
  const list = expandPastedRepeats(normalizePastedText(text), rules.maxCount)
  if (!list.ok) return list
  const rows = parseNamedIntegerLists(list.value, rules)
  if (!rows.ok || rows.value.length < 2 || !rows.value.every(({ name, values }) => name && values.length === 1))
    return parsePastedIntegers(list.value, rules)
  // The replicas are named by their position, so another order would give a replica the wrong votes.
  return rows.value.every(({ name = '' }, i) => !/\d$/.test(name) || name.replace(/\D/g, '') === String(i + 1))
    ? { ok: true, value: rows.value.flatMap(({ values }) => values) }
    : invalidInputResult('List the replicas in the order N1, N2, N3.')
}

export function parseVoteList(text: string): ParsedInput<number[]> {
  const { totalVotes } = TYPED_QUORUM_LIMITS
  const parsed = parseVoteCounts(text)
  if (!parsed.ok || parsed.value.length === 0) return parsed
  const total = sumOfVotes(parsed.value)
  return total >= 1 && total <= totalVotes
    ? parsed
    : invalidInputResult(`The total must be from 1 to ${totalVotes} votes, not ${total}.`)
}
