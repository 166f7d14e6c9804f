import type { ValidationError } from './createExpectedGotError.ts'
import { describeJsonSyntaxError } from './jsonSyntaxError.ts'

type ParsedJsonDocument =
  { readonly ok: true; readonly document: unknown } | { readonly ok: false; readonly error: ValidationError }

/** Checks the size of a JSON file and parses it. `noun` names the file in error messages, such as "scenario". */
export function parseJsonDocument(text: string, noun: string, maxCharacters: number): ParsedJsonDocument {
  const fail = (text: string): ParsedJsonDocument => ({ ok: false, error: { path: '', text } })
  if (text.length > maxCharacters) {
    const size = (text.length / 1e6).toFixed(1)
    return fail(`the ${noun} has ${size} million characters, but the limit is ${maxCharacters / 1e6} million`)
  }
  try {
    return { ok: true, document: JSON.parse(text) }
  } catch {
    return fail(`invalid JSON: ${describeJsonSyntaxError(text)}`)
  }
}
