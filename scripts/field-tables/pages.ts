import { readdirSync } from 'node:fs'

export const DOCS_FOLDER = new URL('../../docs/', import.meta.url)

export const pageNames = (): string[] => readdirSync(DOCS_FOLDER).filter((name) => name.endsWith('.md'))

const START = /^<!-- generated: (.+?) -->/gm
// A region cannot contain another start marker, so a missing end marker never deletes handwritten text.
const REGION = /^<!-- generated: (.+?) -->(?:(?!<!-- generated: )[\s\S])*?<!-- end generated -->/gm

export function regionNames(page: string): string[] {
  return [...page.matchAll(START)].map(([, name = '']) => name)
}

/** Replaces the text between each pair of markers. */
export function fillRegions(page: string, regions: ReadonlyMap<string, string>): string {
  if ([...page.matchAll(REGION)].length !== regionNames(page).length) {
    throw new Error('A generated region has no "<!-- end generated -->" marker.')
  }
  return page.replace(REGION, (_, name: string) => {
    const content = regions.get(name)
    if (content === undefined) throw new Error(`There is no generated region named "${name}".`)
    return `<!-- generated: ${name} -->\n\n${content}\n\n<!-- end generated -->`
  })
}
