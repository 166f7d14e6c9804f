import { distinctItems } from '../../engine/text/collections.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { formatXmlTextElement, wrapInXmlElement } from './markup.ts'
import {
  ACCEPTED_LIST_NOTATIONS,
  ACCEPTED_LIST_SEPARATORS,
  describeExpectedAnswerKind,
  describeHowToTypeLists,
  expectsListOfNumbers,
  formatCorrectAnswerAsInputText,
  formatLabeledValue,
} from './typedAnswers.ts'

/** The input field of a problem in QTI, the quiz format that Canvas imports, and the answers that it accepts. */
export interface QtiQuestion {
  readonly type: 'numerical_question' | 'multiple_choice_question' | 'short_answer_question'
  readonly instructionsHtml: string
  /** The options of a multiple-choice question. Empty for the other types. */
  readonly options: readonly string[]
  /** Each of these answers gets the full score. */
  readonly acceptedAnswers: readonly string[]
}

/**
 * Converts a problem to a single QTI question, which has one input field. The student types the answers to all parts in
 * that field. Separate questions would not work: a quiz picks each question at random, so a student could get parts of
 * different problems.
 */
export function createQtiQuestion({ parts, partsTitle }: PracticeProblem): QtiQuestion {
  const [first] = parts
  if (first === undefined || parts.length > 1 || expectsListOfNumbers(first)) {
    return createShortAnswerQuestion(partsTitle, parts.map(withTypableOptions))
  }
  return {
    type: first.input.kind === 'choice' ? 'multiple_choice_question' : 'numerical_question',
    instructionsHtml: wrapInXmlElement('p', formatXmlTextElement('strong', first.label)),
    options: first.input.kind === 'choice' ? first.input.options : [],
    acceptedAnswers: [formatCorrectAnswerAsInputText(first)],
  }
}

/** Replaces options that are longer than a word with letters, and explains the letters in the label. */
function withTypableOptions(part: ProblemPart): ProblemPart {
  if (part.input.kind !== 'choice' || part.input.options.every((option) => /^[\w-]+$/.test(option))) return part
  const { options } = part.input
  const letterOf = (option: unknown) => String.fromCharCode('A'.charCodeAt(0) + options.indexOf(String(option)))
  return {
    ...part,
    label: `${part.label} (${options.map((option) => `${letterOf(option)} = ${option}`).join('; ')})`,
    input: { kind: 'choice', options: options.map(letterOf) },
    expected: letterOf(part.expected),
  }
}

function createShortAnswerQuestion(title: string, parts: readonly ProblemPart[]): QtiQuestion {
  const hasLists = parts.some(expectsListOfNumbers)
  // Without semicolons, the end of one list and the start of the next part would be ambiguous.
  const partSeparators = hasLists ? ['; ', ';'] : [...ACCEPTED_LIST_SEPARATORS, '; ', ';']
  const spellings = partSeparators.flatMap((partSeparator) =>
    ACCEPTED_LIST_NOTATIONS.map((notation) =>
      parts.map((part) => formatCorrectAnswerAsInputText(part, notation)).join(partSeparator),
    ),
  )
  const order = `Type all ${parts.length} answers in one line, in the order above, separated by ${hasLists ? 'semicolons' : 'commas'}.`
  const sentences = [
    ...(parts.length > 1 ? [order] : []),
    ...(parts.some(({ input }) => input.kind !== 'choice')
      ? ['Write numbers in digits only, without names or units.']
      : []),
    ...describeHowToTypeLists(parts),
    `Example with made-up values: ${parts.map(formatExampleValue).join(partSeparators[0])}`,
  ]
  const items = parts.map((part) =>
    formatXmlTextElement('li', formatLabeledValue(part.label, describeExpectedAnswerKind(part))),
  )
  return {
    type: 'short_answer_question',
    instructionsHtml: [
      wrapInXmlElement('p', formatXmlTextElement('strong', title)),
      wrapInXmlElement('ol', ...items),
      formatXmlTextElement('p', sentences.join(' ')),
    ].join('\n'),
    options: [],
    acceptedAnswers: distinctItems(spellings),
  }
}

function formatExampleValue({ input }: ProblemPart, index: number): string {
  if (input.kind === 'choice') return input.options[0] ?? ''
  const value = 100 * (index + 1)
  return input.kind === 'number' ? String(value) : `${value}, ${value + 1}, ${value + 2}`
}
