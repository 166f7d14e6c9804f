import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { formatFigureSvg } from './figureSvg.ts'
import { formatXmlElement, formatXmlTextElement, wrapInXmlElement } from './markup.ts'
import { drawProblemSolution, formatPromptHtml, formatSolutionHtml } from './problemHtml.ts'
import { formatProblemExportTitle, formatProblemSource, type ProblemVariants } from './variants.ts'
import { WORKSHEET_CSS } from './worksheetStyles.ts'

/** The problems that one student gets. A sheet starts on a new page, and so does its answer key. */
interface Sheet {
  readonly title: string
  readonly problems: readonly { readonly heading: string; readonly problem: PracticeProblem }[]
}

export interface Worksheet {
  readonly title: string
  readonly sheets: readonly Sheet[]
}

/** The pages of a file: the problems, their answer key, or both. */
export type WorksheetPages = 'worksheet' | 'answer-key' | 'both'

/**
 * Writes a self-contained HTML file.
 * @param includesStyles false for printing inside the app, whose Content Security Policy forbids a style element.
 */
export function formatWorksheetHtml(
  { title, sheets }: Worksheet,
  pages: WorksheetPages,
  { includesStyles = true } = {},
): string {
  const head = wrapInXmlElement(
    'head',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    formatXmlTextElement('title', pages === 'answer-key' ? formatAnswerKeyTitle(title) : title),
    includesStyles ? wrapInXmlElement('style', WORKSHEET_CSS) : '',
  )
  // The seed of the first problem determines all others. It shows which answer key belongs to which worksheet.
  const first = sheets[0]?.problems[0]?.problem
  const seed = first?.hasOwnValues ? '' : formatXmlTextElement('small', `Seed ${first?.seed}`)
  const body = wrapInXmlElement(
    'body',
    ...(pages === 'answer-key' ? [] : sheets.map((sheet) => formatSheet(sheet, seed))),
    ...(pages === 'worksheet' ? [] : sheets.map((sheet) => formatAnswerKey(sheet, seed))),
  )
  return `<!doctype html>\n${formatXmlElement('html', { lang: 'en' }, head, body)}\n`
}

const formatAnswerKeyTitle = (title: string) => `Answer key. ${title}`

/** The variants of a single type share one sheet. With several types, each sheet has one variant of every type. */
export function createWorksheetOfVariants(groups: readonly ProblemVariants[]): Worksheet {
  const title = formatProblemExportTitle(groups.map(({ type }) => type))
  const firstProblems = groups[0]?.problems ?? []
  if (groups.length === 1) {
    const problems = firstProblems.map((problem, index) => ({ heading: `Problem ${index + 1}`, problem }))
    return { title, sheets: [{ title, problems }] }
  }
  const sheets = firstProblems.map((_, variant) => ({
    title: `${title}, variant ${variant + 1}`,
    problems: groups.map(({ type, problems }, index) => ({
      heading: formatWorksheetProblemHeading(type, index),
      problem: problems[variant] as PracticeProblem,
    })),
  }))
  return { title, sheets }
}

export const formatWorksheetProblemHeading = (type: ProblemVariants['type'], index: number): string =>
  `Problem ${index + 1}. ${formatProblemExportTitle([type])}`

function formatSheet({ title, problems }: Sheet, seedHtml: string): string {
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
  return wrapInXmlElement(
    'section',
    wrapInXmlElement('header', formatXmlTextElement('h1', title), seedHtml, name),
    ...articles,
  )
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

function formatAnswerKey({ title, problems }: Sheet, seedHtml: string): string {
  const articles = problems.map(({ heading, problem }) =>
    wrapInXmlElement(
      'article',
      wrapInXmlElement(
        'header',
        formatXmlTextElement('h2', heading),
        formatXmlTextElement('small', `${problem.type}, ${formatProblemSource(problem)}`),
      ),
      formatXmlElement(
        'div',
        { class: 'columns' },
        formatFigureSvg(drawProblemSolution(problem)),
        formatSolutionHtml(problem),
      ),
    ),
  )
  return formatXmlElement(
    'section',
    { class: 'key' },
    wrapInXmlElement('header', formatXmlTextElement('h1', formatAnswerKeyTitle(title)), seedHtml),
    ...articles,
  )
}
