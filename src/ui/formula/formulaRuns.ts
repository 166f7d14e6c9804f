/** A piece of a formula in one style. */
export interface FormulaRun {
  readonly text: string
  readonly italic?: boolean
  readonly subscript?: boolean
  readonly superscript?: boolean
}

/** Selects the MathML that a line of styled text cannot show, such as a fraction, a color or a nested exponent. */
const NEEDS_LAYOUT = [
  ':not(semantics, annotation, mrow, mi, mn, mo, mtext, mspace, msub, msup)',
  ':is(msub, msup) :is(msub, msup)',
  '[mathvariant]:not([mathvariant="normal"])',
].join()

/** Returns a typeset formula as one line of styled text, or undefined if that would change the formula. */
export function convertFormulaToRuns(formula: Element): FormulaRun[] | undefined {
  const math = formula.querySelector('math')
  return math === null || math.querySelector(NEEDS_LAYOUT) ? undefined : readRuns(math, true)
}

/** Returns a typeset formula as plain text, such as "(N + 1)/2", for alt text and speaker notes. */
export const formatFormulaAsText = (formula: Element): string => readText(formula.querySelector('math'))

const readText = (element: Element | null | undefined): string =>
  (element ? readRuns(element, false) : [])
    .map(({ text }) => text)
    .join('')
    .replace(/\s+/g, ' ')
    .trim()

function readOperand(element: Element | undefined): string {
  const text = readText(element)
  return /^(?:[\d.]+|.)$/u.test(text) ? text : `(${text})`
}

const COMBINING_ACCENTS = new Map(Object.entries({ '^': '\u0302', '~': '\u0303', ˉ: '\u0304', '‾': '\u0305' }))

function readRuns(element: Element, hasScripts: boolean): FormulaRun[] {
  const { localName, textContent } = element
  const children = [...element.children]
  const [first, second] = children
  const readScripts = (...styles: readonly ('subscript' | 'superscript')[]) =>
    children.flatMap((child, i): FormulaRun | FormulaRun[] => {
      const style = styles[i - 1]
      if (style === undefined) return readRuns(child, hasScripts).map((run) => ({ ...run, text: run.text.trim() }))
      if (!hasScripts) return { text: `${style === 'subscript' ? '_' : '^'}${readOperand(child)}` }
      return readRuns(child, true).map((run) => ({ ...run, text: run.text.trim(), [style]: true }))
    })
  if (element.matches('[accent="true"]') && second)
    return [{ text: readOperand(first) + (COMBINING_ACCENTS.get(second.textContent) ?? second.textContent) }]
  switch (localName) {
    case 'annotation':
    case 'mphantom':
      return []
    case 'mi':
      return [{ text: textContent, italic: /^\p{L}$/u.test(textContent) && !element.hasAttribute('mathvariant') }]
    case 'mn':
    case 'mtext':
      return [{ text: textContent }]
    case 'mspace':
      return [{ text: ' ' }]
    case 'mo':
      return [{ text: formatOperator(element) }]
    case 'msub':
    case 'munder':
      return [...readScripts('subscript'), ...spaceAfterOperator(first)]
    case 'msup':
    case 'mover':
      return [...readScripts('superscript'), ...spaceAfterOperator(first)]
    case 'msubsup':
    case 'munderover':
      return [...readScripts('subscript', 'superscript'), ...spaceAfterOperator(first)]
    case 'mfrac':
      // A binomial coefficient is a fraction without a line.
      return element.getAttribute('linethickness') === '0px'
        ? [{ text: `${readOperand(first)} choose ${readOperand(second)}` }]
        : [{ text: `${readOperand(first)}/${readOperand(second)}` }]
    case 'msqrt':
      return [{ text: `√${readOperand(first)}` }]
    case 'mroot':
      return [{ text: `${readOperand(first)}^(1/${readOperand(second)})` }]
    case 'mtable':
    case 'mtr':
      return [{ text: children.map(readText).join(localName === 'mtr' ? ', ' : '; ') }]
    default:
      return children.flatMap((child) => readRuns(child, hasScripts))
  }
}

/** MathML puts this invisible operator after the name of a function. */
const FUNCTION_APPLICATION = '\u2061'

/** Separates a sum or a logarithm that has a subscript from its operand. */
const spaceAfterOperator = (base: Element | undefined): FormulaRun[] =>
  /[\u2061∑∏∫⋃⋂]$/.test(base?.textContent ?? '') ? [{ text: ' ' }] : []

function formatOperator({ textContent: sign, previousElementSibling: before, nextElementSibling: after }: Element) {
  if (sign === FUNCTION_APPLICATION) return after?.textContent.startsWith('(') ? '' : ' '
  if (/^[,;]$/.test(sign)) return `${sign} `
  const isPrefix = before === null || (before.localName === 'mo' && !/^[)\]}⌉⌋!]$/.test(before.textContent))
  return isPrefix || /^[()[\]{}⌈⌉⌊⌋⟨⟩!′]$/.test(sign) ? sign : ` ${sign} `
}
