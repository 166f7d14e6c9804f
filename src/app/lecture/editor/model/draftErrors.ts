import type { ValidationError } from '../../../../engine/scenario/createExpectedGotError.ts'
import { capitalize } from '../../../../engine/text/plural.ts'
import type { EditorTerms } from './editorTerms.ts'

/** The editor's words for the fields of a lecture file. A field with "" only groups other fields. */
const FIELD_NAMES: Readonly<Record<string, string>> = {
  claim: 'headline',
  body: '',
  task: '',
  src: '',
  says: '',
  text: '',
  alt: 'alt text',
  at: 'position',
  how: 'instruction',
  success: 'explanation of the solution',
}

/** Names a field as the editor does. `sections[0].stops[1].title` becomes "Section 1, stop 2, title". */
export function formatFieldPlace(path: string, terms: EditorTerms): string {
  const fieldNames: typeof FIELD_NAMES = { ...FIELD_NAMES, stops: `${terms.stop}s`, beats: `${terms.keyStep}s` }
  const names = [...path.matchAll(/(\w+)(?:\[(\d+)\])?/g)].map(([, field = '', index]) => {
    const name = fieldNames[field] ?? field.replaceAll('_', ' ')
    if (index === undefined) return name
    return `${field === 'list' ? 'list item' : name.replace(/s$/, '')} ${Number(index) + 1}`
  })
  return capitalize(names.filter(Boolean).join(', ') || terms.draft)
}

/** Says why the editor refuses a change, without the JSON path and the JSON value that an error in a file has. */
export function formatDraftError({ path, text, mismatch }: ValidationError, terms: EditorTerms): string {
  const limit = mismatch && /^at most (.+)/.exec(mismatch.expected)?.[1]
  const reason = limit ? `the limit is ${limit}` : mismatch ? `expected ${mismatch.expected}` : text.replace(/\.$/, '')
  return `${formatFieldPlace(path, terms)}: ${reason}.`
}
