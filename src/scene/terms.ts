/** The terms of a lab and what they mean. A term's other spellings follow it after `|`; an ending in s needs none. */
export type Glossary = Readonly<Record<string, string>>

export const nameOfTerm = (term: string): string => term.split('|')[0] as string

/** A text in pieces; those that are a term have its entry of the glossary. The longest term wins. */
export function withTerms(
  text: string,
  glossary: Glossary,
): { readonly text: string; readonly term?: string | undefined }[] {
  const terms = new Map(
    Object.keys(glossary).flatMap((term) => term.split('|').map((form) => [form.toLowerCase(), term] as const)),
  )
  if (terms.size === 0) return [{ text }]
  const forms = [...terms.keys()].sort((a, b) => b.length - a.length)
  return text.split(new RegExp(`\\b((?:${forms.join('|')})s?)\\b`, 'i')).map((piece, i) => {
    const form = piece.toLowerCase()
    return { text: piece, term: i % 2 === 0 ? undefined : (terms.get(form) ?? terms.get(form.slice(0, -1))) }
  })
}
