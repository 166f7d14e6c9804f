import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS } from '../../labs/catalog.ts'
import type { EntryResult } from './createSearch.ts'
import { listStemsOfKnownText, type QueryWord } from './rankDocuments.ts'
import styles from './SearchResult.module.css'
import { SEARCH_KIND_LABELS } from './searchEntry.ts'

function TextWithMatches({ text, words }: { text: string; words: readonly QueryWord[] }) {
  const isMatch = (part: string) =>
    listStemsOfKnownText(part).some((stem) => words.some(({ stems }) => stems.has(stem)))
  const parts: string[] = ['']
  // The odd parts are the matches. The text between two matches stays one part.
  for (const [i, part] of text.split(/([\p{L}\p{N}]+)/u).entries()) {
    if (i % 2 === 1 && isMatch(part)) parts.push(part, '')
    else parts[parts.length - 1] += part
  }
  return <>{parts.map((part, i) => (i % 2 === 1 ? <b key={i}>{part}</b> : part))}</>
}

/** One result: its title, its topic and kind, and the sentence that matched. */
export function SearchResult({ entry: { title, question, kind, topic, source }, sentence, words }: EntryResult) {
  const topicTitle = findById(COURSE_TOPICS, topic)?.title
  const place = [
    !title.startsWith(`${topicTitle}:`) && topicTitle,
    kind !== 'lecture' && SEARCH_KIND_LABELS[kind],
    source,
  ]
  return (
    <div className={styles.result} data-kind={kind}>
      <span data-title>
        {title}
        {question && <span> · {question}</span>}
      </span>
      <small>{place.filter(Boolean).join(' · ')}</small>
      {sentence && (
        <p>
          <TextWithMatches text={sentence} words={words} />
        </p>
      )}
    </div>
  )
}
