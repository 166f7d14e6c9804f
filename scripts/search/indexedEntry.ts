import type { SearchEntry } from '../../src/app/search/searchEntry.ts'

/** An entry, and the texts that find it without being shown. */
export interface IndexedEntry extends SearchEntry {
  /** The title without its topic and section. */
  readonly name: string
  readonly section?: string
  readonly about?: readonly (string | undefined)[]
  /** The title of the run, or the path of the page, that a stop shows. */
  readonly shows?: string | undefined
}

/** Names the topic in a title, unless the title already does. */
export const formatTitleWithTopic = (topic: string, title: string): string =>
  title.toLowerCase().includes(topic.toLowerCase()) ? title : `${topic}: ${title}`
