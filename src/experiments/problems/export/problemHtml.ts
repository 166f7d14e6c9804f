import type { ProblemFigure } from '../figure.ts'
import type { PracticeProblem } from '../problem.ts'
import { escapeMarkup, markupElement, markupTextElement } from './markup.ts'
import { formatExpectedValue, formatLabeledValue } from './typedAnswers.ts'

/** Writes the task and its conventions as paragraphs. */
export function formatPromptHtml({ prompt, rules }: PracticeProblem): string {
  const lines = [...prompt.split('\n'), ...(prompt.includes(rules) ? [] : [rules])]
  return lines
    .filter((line) => line.trim() !== '')
    .map((line) => markupTextElement('p', line))
    .join('\n')
}

/** Writes the right value of every part, with its calculation and its reason. */
export function formatSolutionHtml({ parts }: PracticeProblem): string {
  const items = parts.map((part) =>
    markupElement(
      'li',
      {},
      markupTextElement('strong', formatLabeledValue(part.label, formatExpectedValue(part))),
      '<br/>',
      escapeMarkup(part.explanation),
      ...(part.working ? [markupTextElement('em', part.working)] : []),
    ),
  )
  return markupElement('ul', {}, ...items)
}

export const drawProblemSolution = (problem: PracticeProblem): ProblemFigure =>
  problem.draw(problem.parts.map(({ expected }) => expected))

/** Writes a paragraph that shows the figure's file, which is at the URL `src`. */
export const formatFigureImageHtml = ({ description, width, height }: ProblemFigure, src: string): string =>
  markupElement(
    'p',
    {},
    markupElement('img', { src, alt: description, width: Math.round(width), height: Math.round(height) }),
  )
