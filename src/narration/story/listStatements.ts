// Decides which statements a conclusion has.
import { findById } from '../../engine/text/collections.ts'
import { describeNoEffect } from '../causes/describeNoEffect.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { findCauses } from '../causes/findCauses.ts'
import { say, wrongValueInSentence } from '../sentence.ts'
import {
  findAnswer,
  isLostData,
  listAlteredValues,
  listTellableValues,
  rankOfValue,
  sortByImportance,
  type TellableValue,
} from './chooseValues.ts'
import type { AnyProtocol } from './labStory.ts'
import { capitalizeSentence, type Statement, stateValue } from './stateValue.ts'

/** A conclusion has the optional statements only as far as it has space. */
type Statements = Record<'required' | 'optional', Statement[]>

const listTold = ({ required, optional }: Statements): Statement[] => [...required, ...optional]

/** Whether a statement would only repeat an earlier one. Each request has a result of its own. */
const isRedundant = (
  { explanation: { kind, redundantAfter, outcome }, value }: Statement,
  told: readonly Statement[],
): boolean =>
  told.some(({ explanation, value: other }) =>
    value?.request !== undefined &&
    other?.request !== undefined &&
    value.about === 'request' &&
    other.about === 'request'
      ? explanation.outcome === outcome
      : explanation.kind === kind || explanation.kind === redundantAfter,
  )

export function listStatements(protocol: AnyProtocol, tested: TestedRun, askedMeasure: string | undefined): Statements {
  const values = listTellableValues(tested)
  const altered = listAlteredValues(tested, values)
  const failures = sortByImportance(values.filter(({ isBad }) => isBad))
  const answer = findAnswer(tested, values, askedMeasure)
  const isAnswerToChange = tested.run.changes.some(({ step }) => step.action === answer?.request)
  const hasNoEffect = altered.length === 0 && !isAnswerToChange && (!answer || askedMeasure === undefined)
  const noEffect = hasNoEffect && values.length > 0 ? describeNoEffect(protocol, tested) : undefined
  const lead = answer ?? altered[0] ?? (noEffect ? undefined : (failures[0] ?? values[0]))
  const statements: Statements = { required: lead ? [stateValue(protocol, tested, lead)] : [], optional: [] }
  if (noEffect) {
    const explanation = { kind: 'noEffect', outcome: '' }
    statements[lead ? 'optional' : 'required'].push({
      explanation,
      blamed: [],
      wordings: [capitalizeSentence(noEffect)],
    })
  }
  const add = (value: TellableValue, list: keyof Statements) => {
    const told = listTold(statements)
    if (told.some((one) => one.value === value)) return
    const statement = stateValue(
      protocol,
      tested,
      value,
      told.findLast((one) => one.value),
    )
    if (!isRedundant(statement, told)) statements[list].push(statement)
  }
  for (const value of failures) {
    const toldFailures = listTold(statements).flatMap((statement) => (statement.value?.isBad ? statement.value : []))
    const isNews = tested.withoutUser ? altered.includes(value) : toldFailures.length === 0
    const ofRank = toldFailures.filter((other) => rankOfValue(other) === rankOfValue(value))
    // An answer must not hide a failure, and one failed request must not suggest that the others succeed.
    if (isLostData(value) || (isNews && toldFailures.length === 0)) add(value, 'required')
    else if (isNews && (ofRank.length === 0 || isSecondRequest(value, ofRank))) add(value, 'optional')
  }
  // In a system that the user builds, the earlier actions have had their own conclusions.
  if (tested.run.originalScenario === undefined || lead === undefined || lead.isAlwaysFirst) return statements
  for (const value of altered) {
    const blamed = listTold(statements).flatMap(({ value: other }) => (other ? findCauses(tested, other) : []))
    const causes = findCauses(tested, value).filter(
      ({ change }) => change.isByUser && change.actionIndex !== lead.request,
    )
    if (causes.length > 0 && causes.every(({ change }) => blamed.every((other) => other.change !== change)))
      add(value, 'optional')
  }
  if (!answer) statements.optional.push(...stateRemainingFailure(tested, failures, listTold(statements)))
  return statements
}

const isSecondRequest = (value: TellableValue, [first, second]: readonly Statement['value'][]): boolean =>
  value.about === 'request' && first?.request !== undefined && second === undefined

/** A change that alters only a guarantee or a time would otherwise seem to have caused or cured the lesson's failure. */
function stateRemainingFailure(
  tested: TestedRun,
  [failure]: readonly TellableValue[],
  told: readonly Statement[],
): Statement[] {
  const { withoutUser } = tested
  if (!failure || (failure.isDetail && !failure.about) || !withoutUser || findById(withoutUser.differences, failure.id))
    return []
  if (told.some(({ value }) => value === failure || (value?.isBad && rankOfValue(value) < rankOfValue(failure))))
    return []
  // The user's own fault would be enough for the failure, which may now happen earlier and in another way.
  if (findCauses(tested, failure).some(({ change }) => change.isByUser)) return []
  const explanation = failure.explain([])
  const outcome = explanation.outcome.replace(/^(?:The|A|No|Nodes?|Keys?|Blocks?|Client|Record|Every)\b/, (word) =>
    word.toLowerCase(),
  )
  const statement = {
    value: failure,
    explanation,
    blamed: [],
    wordings: [say`As before, ${wrongValueInSentence(outcome)}.`],
  }
  return isRedundant(statement, told) ? [] : [statement]
}
