import type { PracticeProblem } from '../problem.ts'
// The parts of a teacher's own question that Moodle XML and QTI share.

import { fromBase64 } from '@exodus/bytes/base64.js'
import type { Question, TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import { groupNestedItems, isNestedItem, normalizeList } from '../../engine/lecture/nestedList.ts'
import { listAcceptedTexts, type QuestionEntry, toAnswerChoice } from '../../engine/lecture/questionEntry.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { escapeHtml } from '../../engine/text/escapeHtml.ts'
import { splitBoldPhrases, splitFormulas } from '../../narration/story/formulaMarkup.ts'
import { toPlainHeadline } from '../../narration/story/plainHeadline.ts'
import { formatXmlElement, formatXmlTextElement, wrapInXmlElement } from './markup.ts'
import { ACCEPTED_LIST_NOTATIONS, formatCorrectAnswerAsInputText } from './typedAnswers.ts'

export interface OwnQuizQuestion extends Question {
  /** The name in the platform's list of questions. */
  readonly name: string
  readonly points: number
  readonly hasFormulas?: boolean | undefined
  readonly body?: TextScreenBody | undefined
  /** The run or page that the question is about. */
  readonly figure?: { readonly svg: string; readonly alt: string } | undefined
}

export interface QuizImage {
  readonly extension: string
  readonly bytes: Uint8Array
}

/** Moodle and Canvas both typeset a formula between `\(` and `\)`. */
export function formatTextHtml(text: string, { hasFormulas }: OwnQuizQuestion): string {
  const parts = hasFormulas ? splitFormulas(text) : [text]
  const joined = parts.map((part) => (typeof part === 'string' ? part : `\\(${part.tex}\\)`)).join('')
  return escapeHtml(joined).replaceAll('\n', '<br/>')
}

function formatListHtml(list: readonly string[], question: OwnQuizQuestion): string {
  const formatItem = (item: string) =>
    splitBoldPhrases(item.trimStart(), question.hasFormulas)
      .map((part, i) =>
        i % 2 === 1 ? `<strong>${formatTextHtml(part, question)}</strong>` : formatTextHtml(part, question),
      )
      .join('')
  const groups = groupNestedItems(normalizeList(list)).map((group) => {
    const nested = group.filter(isNestedItem).map((item) => wrapInXmlElement('li', formatItem(item)))
    return wrapInXmlElement(
      'li',
      formatItem(group[0] ?? ''),
      ...(nested.length > 0 ? [wrapInXmlElement('ul', ...nested)] : []),
    )
  })
  return wrapInXmlElement('ul', ...groups)
}

/** A platform compares typed text literally, so it needs stricter instructions than the app. */
function describeHowToType(entry: QuestionEntry): string | undefined {
  return {
    number: `Enter only the number${entry.kind === 'number' && entry.unit ? `, in ${entry.unit}` : ''}.`,
    list: 'Enter only the numbers, in the right order and separated by commas.',
    set: 'Enter only the numbers, in increasing order and separated by commas. If there are none, write "none".',
    text: undefined,
    written: undefined,
  }[entry.kind]
}

/** @param addImage stores an image in the exported file, and returns its URL. */
export function formatOwnQuestionHtml(question: OwnQuizQuestion, addImage: (image: QuizImage) => string): string {
  const { claim, hasFormulas, body: { paragraph, list, code, image } = {}, figure, entry, select_all } = question
  const formatParagraph = (text: string | undefined) => text && wrapInXmlElement('p', formatTextHtml(text, question))
  const formatImage = (file: QuizImage, alt: string) =>
    wrapInXmlElement('p', formatXmlElement('img', { src: addImage(file), alt, style: 'max-width: 100%' }))
  const [, extension = '', base64 = ''] = /^data:image\/(\w+);base64,(.*)$/.exec(image?.src ?? '') ?? []
  const instruction = entry ? describeHowToType(entry) : select_all && 'Select all that apply.'
  return [
    formatParagraph(toPlainHeadline(claim, figure ? 'run' : 'text', hasFormulas)),
    figure && formatImage({ extension: 'svg', bytes: new TextEncoder().encode(figure.svg) }, figure.alt),
    formatParagraph(paragraph),
    list?.length && formatListHtml(list, question),
    code && wrapInXmlElement('pre', formatXmlTextElement('code', code)),
    image && formatImage({ extension, bytes: fromBase64(base64) }, image.alt),
    instruction && formatXmlTextElement('p', instruction),
  ]
    .filter(Boolean)
    .join('\n')
}

/** Writes the correct answer and its reasons, which a student sees after the quiz. */
export function formatOwnSolutionHtml(question: OwnQuizQuestion): string {
  const { entry, choices } = question
  const paragraphs = (entry ? [toAnswerChoice(entry)] : choices).map(({ text, correct, explanation }) => {
    const heading = entry ? text : `${correct ? 'Correct' : 'Wrong'}: ${text}`
    const reason = explanation ? `<br/>${formatTextHtml(explanation, question)}` : ''
    return `<p><strong>${formatTextHtml(heading, question)}</strong>${reason}</p>`
  })
  return paragraphs.join('\n')
}

/** Lists the texts that earn the points for an entry. A written answer has none. */
export function listAcceptedEntries(entry: QuestionEntry): string[] {
  if (entry.correct === undefined || entry.correct === null) return []
  switch (entry.kind) {
    case 'number':
      return [String(entry.correct)]
    case 'list':
    case 'set': {
      const expected = entry.kind === 'set' ? distinctItems(entry.correct) : entry.correct
      const part = { input: { kind: entry.kind }, expected }
      return distinctItems(ACCEPTED_LIST_NOTATIONS.map((notation) => formatCorrectAnswerAsInputText(part, notation)))
    }
    case 'text':
      return listAcceptedTexts(entry.correct).map((text) => text.trim())
    case 'written':
      return []
  }
}

/** A problem with own values, as an item of a teacher's quiz. */
export interface OwnQuizProblem {
  readonly name: string
  readonly points: number
  readonly problem: PracticeProblem
}
