import { InputError } from './inputError.ts'

export const ADVICE_TO_PASS_PROTOCOL_AS_TEXT =
  "Pass the text of the protocol file instead of the object, as in check(await readFile('protocol.js', 'utf8'))."

/**
 * Matches `try` and `typeof`, which can hide a missing variable. The sandbox runs a copy of each function, and the copy
 * cannot see variables outside the function. Using one normally throws an error. With `try` or `typeof`, the copy would
 * instead silently behave differently from the original.
 */
const HIDES_MISSING_VARIABLE = /\btry\s*[{/]|\btypeof\b(?!\s+[\w$]+\s*(?:\??\.|\[))/

/** Whether a value is the argument of `defineProtocol`, as opposed to a scenario. */
export function isProtocolDefinition(value: unknown): value is object {
  return typeof value === 'object' && value !== null && 'nodes' in value && !('lab' in value)
}

/**
 * Converts a protocol object to the source code of a module, so that it can run in the sandbox. If the object's
 * functions were called directly, they could keep state in outside variables that the model checker cannot see.
 */
export function formatProtocolAsSource(definition: object): string {
  return `export default ${formatValue(definition, 'protocol', '')}\n`
}

/** Limits how deeply a protocol's values may be nested. This also prevents endless recursion on a cyclic object. */
const MAX_INDENT = 16

function formatValue(value: unknown, path: string, indent: string): string {
  if (typeof value === 'function') return formatFunction(String(value), path)
  if (typeof value === 'string') return JSON.stringify(value)
  if (value === null || ['number', 'boolean', 'undefined'].includes(typeof value)) return String(value)
  if (indent.length > MAX_INDENT) throw cannotCopyError(path, 'this value is nested too deeply')
  const inner = `${indent}  `
  if (Array.isArray(value)) return `[${value.map((item, i) => formatValue(item, `${path}[${i}]`, inner)).join(', ')}]`
  if (Object.getPrototypeOf(value) !== Object.prototype) throw cannotCopyError(path, 'expected a plain object')
  const members = Object.entries(value as object).map(
    ([key, member]) => `${inner}${JSON.stringify(key)}: ${formatValue(member, `${path}.${key}`, inner)},\n`,
  )
  return `{\n${members.join('')}${indent}}`
}

/** The start of a method such as `onStart(state) {…}`, up to its parameters. */
const METHOD_NAME = /^(?!async\b|function\b)(?:[\p{ID_Continue}$]+|'[^']*'|"[^"]*"|\[[^\]]*\])\s*(?=\()/u

function formatFunction(text: string, path: string): string {
  if (/\{\s*\[native code\]\s*\}$/.test(text)) throw cannotCopyError(path, 'a bound or built-in function has no text')
  if (HIDES_MISSING_VARIABLE.test(text)) {
    throw cannotCopyError(path, 'a function with "try" or "typeof" cannot be copied into the sandbox safely')
  }
  return text.replace(METHOD_NAME, 'function ')
}

const cannotCopyError = (path: string, reason: string) =>
  new InputError([{ path, text: `${reason}. ${ADVICE_TO_PASS_PROTOCOL_AS_TEXT}` }])
