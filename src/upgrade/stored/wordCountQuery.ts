/** Version 1.1 had only the word count. It read every split as text, even a split that looked like pairs. */
export function upgradeWordCountQuery(query: URLSearchParams): void {
  const splits = query.get('splits')
  if (splits === null || query.has('question')) return
  query.delete('splits')
  query.set('maps', splits)
  if (!query.has('words')) query.set('words', 'plain')
}
