// Turns the text of a protocol's own `conclusion` into a value of the outcome.
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { catchUserCodeError, UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { CUSTOM_PROTOCOL_LIMITS } from '../../../protocols/custom/runtime/limits.ts'
import { loadProtocolModule, runProtocolConclusion } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import { changedValueInSentence, wrongValueInSentence } from '../../sentence.ts'
import { parseKeyStepHeadline, stripHeadlineMarkup } from '../../story/keyStepClaims.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { textReading } from '../../story/outcome.ts'
import { type CustomRunHistory, type CustomValue, type FinishedCustomRun, readCustomRunHistory } from './runHistory.ts'

const MAX_CHARACTERS = CUSTOM_PROTOCOL_LIMITS.conclusionCharacters
const MAX_RESULT_CHARACTERS = 60

/** Matches "*Result*." and "*Result*, because reason.", the two forms into which the tested faults fit. */
const RESULT_AND_REASON = /^\*[^*]+\*(?:, because ((?:(?!\. |because )[^*])+?))?\.?$/

/** Returns undefined if the protocol has no `conclusion`. The value has no `explain` if the text is empty. */
export function measureOwnResult(run: FinishedCustomRun, isBad: boolean): CustomValue | undefined {
  const module = loadProtocolModule(run.scenario.config.source)
  if (module.handlers.conclusion === undefined) return undefined
  const history = readCustomRunHistory(run)
  const states = history.nodes.map((node) => run.end.state(node))
  const text = catchUserCodeError(() => runProtocolConclusion(module, states, history))
  // A result without a violation may still be a failure, such as a protocol that never ends.
  const row = {
    id: 'result',
    label: 'Result',
    about: 'request',
    isAlwaysFirst: true,
    isBad: isBad || undefined,
  } as const
  if (text === '') return { ...row, reading: textReading(isBad ? 'Failure' : history.isIdle ? 'None' : 'Unfinished') }
  if (text instanceof UserCodeError) {
    const outcome = `The function “conclusion” has an error in line ${text.line}: ${text.reason}`
    const written = [shortenWithEllipsis(outcome, MAX_CHARACTERS)]
    return { ...row, reading: textReading('Error'), explain: () => ({ kind: 'conclusionFailed', outcome, written }) }
  }
  // A shorter highlight is not a clause.
  const result = stripHeadlineMarkup(/\*(\S+ [^*]+)\*/.exec(text)?.[1] ?? text)
  return {
    ...row,
    reading: textReading(shortenWithEllipsis(result, MAX_RESULT_CHARACTERS)),
    fullText: result,
    explain: () => explainOwnResult(text, result, history, isBad),
  }
}

function explainOwnResult(text: string, outcome: string, history: CustomRunHistory, isBad: boolean): ValueExplanation {
  const { nodes, faults, lost } = history
  const [match, reason] = RESULT_AND_REASON.exec(text) ?? []
  const namesFault = /crash/i.test(text) || [...faults, ...lost].some((event) => text.includes(event.text))
  const written = parseConclusion(text, nodes, isBad)
  if (match === undefined || namesFault || text.length > MAX_CHARACTERS) return { kind: 'own', outcome, written }
  return { kind: 'own', outcome, ...(reason && { detail: parseKeyStepHeadline(reason, nodes), written }) }
}

function parseConclusion(text: string, nodes: readonly string[], isBad: boolean): Sentence {
  const highlight = isBad ? wrongValueInSentence : changedValueInSentence
  const says = parseKeyStepHeadline(text.replace(/(?<![.!?]\*?)$/, '.'), nodes).map((segment) =>
    typeof segment === 'object' && 'change' in segment ? highlight(stripHeadlineMarkup(segment.change)) : segment,
  )
  const plain = sentenceToText(says)
  return plain.length > MAX_CHARACTERS ? [shortenWithEllipsis(plain, MAX_CHARACTERS)] : says
}
