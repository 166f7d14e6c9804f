import type { PracticeProblem, ProblemPart, ProblemType } from '../problem.ts'
import { formatFigureSvg } from './figureSvg.ts'
import { formatXmlElement, formatXmlTextElement, wrapInXmlElement } from './markup.ts'
import { drawProblemSolution, formatPromptHtml, formatSolutionHtml } from './problemHtml.ts'
import { formatProblemExportTitle, type ProblemVariants } from './variants.ts'
import { WORKSHEET_CSS } from './worksheetStyles.ts'

/** The problems that one student gets. A sheet starts on a new page, and so does its answer key. */
interface Sheet {
  readonly title: string
  readonly problems: readonly { readonly heading: string; readonly problem: PracticeProblem }[]
}

/**
 * Writes a self-contained HTML worksheet, followed by its answer key.
 * @param includesStyles false for printing inside the app, whose Content Security Policy forbids a style element.
 */
export function formatWorksheetHtml(groups: readonly ProblemVariants[], { includesStyles = true } = {}): string {
  const title = formatProblemExportTitle(groups.map(({ type }) => type))
  const sheets = divideIntoSheets(title, groups)
  const head = wrapInXmlElement(
    'head',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    formatXmlTextElement('title', title),
    includesStyles ? wrapInXmlElement('style', WORKSHEET_CSS) : '',
  )
  const body = wrapInXmlElement('body', ...sheets.map(formatSheet), ...sheets.map(formatAnswerKey))
  return `<!doctype html>\n${formatXmlElement('html', { lang: 'en' }, head, body)}\n`
}

/** The variants of a single type share one sheet. With several types, each sheet has one variant of every type. */
function divideIntoSheets(title: string, groups: readonly ProblemVariants[]): Sheet[] {
  const firstProblems = groups[0]?.problems ?? []
  if (groups.length === 1) {
    return [{ title, problems: firstProblems.map((problem, index) => ({ heading: `Problem ${index + 1}`, problem })) }]
  }
  const headingOf = (type: ProblemType, index: number) => `Problem ${index + 1}. ${formatProblemExportTitle([type])}`
  return firstProblems.map((_, variant) => ({
    title: `${title}, variant ${variant + 1}`,
    problems: groups.map(({ type, problems }, index) => ({
      heading: headingOf(type, index),
      problem: problems[variant] as PracticeProblem,
    })),
  }))
}

/** The sheet omits the seeds, because a student could use a seed to look up the answer on the Practice page. */
function formatSheet({ title, problems }: Sheet): string {
  const articles = problems.map(({ heading, problem }) => {
    const rows = problem.parts.map(formatAnswerRow)
    const table = wrapInXmlElement('table', formatXmlTextElement('caption', problem.partsTitle), ...rows)
    return wrapInXmlElement(
      'article',
      formatXmlTextElement('h2', heading),
      formatPromptHtml(problem),
      formatXmlElement('div', { class: 'columns' }, formatFigureSvg(problem.draw()), table),
    )
  })
  const name = formatXmlTextElement('span', 'Name:', { class: 'name' })
  return wrapInXmlElement('section', wrapInXmlElement('header', formatXmlTextElement('h1', title), name), ...articles)
}

function formatAnswerRow({ label, input }: ProblemPart): string {
  const options = input.kind === 'choice' ? input.options : []
  const boxes = options.map((option) => formatXmlTextElement('span', `☐ ${option}`, { class: 'option' }))
  return wrapInXmlElement(
    'tr',
    formatXmlTextElement('th', label, { scope: 'row' }),
    wrapInXmlElement('td', boxes.join('')),
  )
}

function formatAnswerKey({ title, problems }: Sheet): string {
  const articles = problems.map(({ heading, problem }) =>
    wrapInXmlElement(
      'article',
      wrapInXmlElement(
        'header',
        formatXmlTextElement('h2', heading),
        formatXmlTextElement('small', `${problem.type}, seed ${problem.seed}`),
      ),
      formatXmlElement(
        'div',
        { class: 'columns' },
        formatFigureSvg(drawProblemSolution(problem)),
        formatSolutionHtml(problem),
      ),
    ),
  )
  return formatXmlElement('section', { class: 'key' }, formatXmlTextElement('h1', `Answer key. ${title}`), ...articles)
}
