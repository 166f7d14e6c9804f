import { glossaryTermName } from '../../src/scene/glossary/terms.ts'
import { GLOSSARY_TOPICS } from '../../src/scene/glossary/topics.ts'

/** The app's glossary, with one section for each topic. */
export function formatGlossary(): string {
  return GLOSSARY_TOPICS.map(({ title, terms }) => {
    const entries = Object.entries(terms).map(([term, meaning]) => `- **${glossaryTermName(term)}**: ${meaning}`)
    return `## ${title}\n\n${entries.join('\n')}`
  }).join('\n\n')
}
