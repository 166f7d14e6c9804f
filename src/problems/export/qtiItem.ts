import type { PracticeProblem } from '../problem.ts'
import { markupElement, markupTextElement, wrapInMarkup } from './markup.ts'
import { formatPromptHtml, formatSolutionHtml } from './problemHtml.ts'
import { createQtiQuestion, type QtiQuestion } from './qtiQuestion.ts'

// Canvas recognizes the input field and the general feedback by these identifiers.
const RESPONSE_ID = 'response1'
const FEEDBACK_ID = 'general_fb'

/** Writes a problem as a QTI item that is worth one point. */
export function formatQtiItem(problem: PracticeProblem, title: string, figureHtml: string): string {
  const ident = `clusterscope_${problem.type.replaceAll('-', '_')}_${problem.seed}`
  const question = createQtiQuestion(problem)
  const optionIdOf = (option: string) => `${ident}_option_${question.options.indexOf(option)}`
  const metadata = {
    question_type: question.type,
    points_possible: '1',
    original_answer_ids: question.options.map(optionIdOf).join(','),
    assessment_question_identifierref: `${ident}_question`,
  }
  const fields = Object.entries(metadata).map(([label, entry]) =>
    wrapInMarkup('qtimetadatafield', markupTextElement('fieldlabel', label), markupTextElement('fieldentry', entry)),
  )
  const html = [formatPromptHtml(problem), figureHtml, question.instructionsHtml].join('\n')
  return markupElement(
    'item',
    { ident, title },
    wrapInMarkup('itemmetadata', wrapInMarkup('qtimetadata', ...fields)),
    wrapInMarkup('presentation', formatMaterial(html), formatInput(question, optionIdOf)),
    formatScoring(question, optionIdOf),
    markupElement(
      'itemfeedback',
      { ident: FEEDBACK_ID },
      wrapInMarkup('flow_mat', formatMaterial(formatSolutionHtml(problem))),
    ),
  )
}

const formatMaterial = (text: string, texttype = 'text/html'): string =>
  wrapInMarkup('material', markupTextElement('mattext', text, { texttype }))

function formatInput({ type, options }: QtiQuestion, optionIdOf: (option: string) => string): string {
  const response = { ident: RESPONSE_ID, rcardinality: 'Single' }
  if (type === 'multiple_choice_question') {
    const labels = options.map((option) =>
      markupElement('response_label', { ident: optionIdOf(option) }, formatMaterial(option, 'text/plain')),
    )
    return markupElement('response_lid', response, wrapInMarkup('render_choice', ...labels))
  }
  const fibtype = type === 'numerical_question' ? 'Decimal' : undefined
  const label = markupElement('response_label', { ident: 'answer1', rshuffle: 'No' })
  return markupElement('response_str', response, markupElement('render_fib', { fibtype }, label))
}

function formatScoring(question: QtiQuestion, optionIdOf: (option: string) => string): string {
  const score = { varname: 'SCORE', vartype: 'Decimal', minvalue: 0, maxvalue: 100 }
  return wrapInMarkup(
    'resprocessing',
    wrapInMarkup('outcomes', markupElement('decvar', score)),
    markupElement(
      'respcondition',
      { continue: 'Yes' },
      wrapInMarkup('conditionvar', markupElement('other', {})),
      markupElement('displayfeedback', { feedbacktype: 'Response', linkrefid: FEEDBACK_ID }),
    ),
    markupElement(
      'respcondition',
      { continue: 'No' },
      // Canvas writes and reads several `varequal` elements in one condition as alternatives.
      wrapInMarkup('conditionvar', ...formatAnswerTests(question, optionIdOf)),
      markupTextElement('setvar', 100, { action: 'Set', varname: 'SCORE' }),
    ),
  )
}

function formatAnswerTests({ type, acceptedAnswers }: QtiQuestion, optionIdOf: (option: string) => string): string[] {
  return acceptedAnswers.map((answer) => {
    const compare = (operator: string, value = answer) => markupTextElement(operator, value, { respident: RESPONSE_ID })
    if (type === 'multiple_choice_question') return compare('varequal', optionIdOf(answer))
    if (type === 'short_answer_question') return compare('varequal')
    // The range also accepts other spellings of the number, such as 3.0.
    return wrapInMarkup('or', compare('varequal'), wrapInMarkup('and', compare('vargte'), compare('varlte')))
  })
}
