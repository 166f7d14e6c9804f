import { CommandGroup, CommandInput, CommandItem, CommandList, CommandRoot } from 'cmdk'
import { Search } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { typedObjectKeys } from '../../engine/text/collections.ts'
import type { LabCommand } from '../../labs/lab.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import { useCurrentTopic } from '../header/useCurrentTopic.ts'
import { hasSeenBuiltInQuestion } from '../progress/studyProgress.ts'
import { createSearch, type EntryResult } from '../search/createSearch.ts'
import { openSearchTarget } from '../search/openSearchTarget.ts'
import { SEARCH_PROMPT } from '../search/SearchBox.tsx'
import { SearchResult } from '../search/SearchResult.tsx'
import type { AppCommand } from './appCommand.ts'
import styles from './CommandPalette.module.css'
import { COMMAND_GROUP_LABELS } from './commandGroups.ts'
import { KeyCaps } from './KeyCaps.tsx'
import { listKeysOfCommand } from './keyEvents.ts'
import { createGoToStepCommand, listCommands } from './listCommands.ts'

export interface CommandPaletteListProps {
  readonly labCommands: readonly LabCommand[] | undefined
  readonly typed: string
  onType(text: string): void
  /** Called when the user chooses a result. */
  onDone(): void
}

const STEP_NUMBER = /^\d{1,9}$/

/** The content of the search: a text field, and its results. Without a query, it lists the commands of the page. */
export function CommandPaletteList({ labCommands, typed, onType, onDone }: CommandPaletteListProps) {
  const input = useRef<HTMLInputElement>(null)
  // `autoFocus` would have no effect, because it runs before the dialog is shown.
  useEffect(() => input.current?.focus(), [])
  const [commands] = useState(() => listCommands(labCommands).filter(({ id }) => id !== 'palette'))
  const currentTopic = useCurrentTopic()?.id
  const search = useMemo(
    () => createSearch({ commands, currentTopic, hasSeenQuestion: hasSeenBuiltInQuestion }),
    [commands, currentTopic],
  )
  const query = typed.trim()
  const { results, nearestTopics } = search(typed)
  const goToStep = STEP_NUMBER.test(query) ? createGoToStepCommand(Number(query)) : undefined
  const found = goToStep?.enabled() ? [goToStep, ...results] : results

  const choose = (run: () => void) => () => {
    // Close the search first, so that the focus is back on the page before the command moves it.
    onDone()
    run()
  }
  const renderResult = (result: EntryResult | AppCommand) => {
    const id = 'entry' in result ? JSON.stringify(result.entry.target) : result.id
    const run = 'entry' in result ? () => openSearchTarget(result.target) : result.run
    return (
      <CommandItem key={id} value={id} className={styles.item} onSelect={choose(run)}>
        {'entry' in result ? (
          <SearchResult {...result} />
        ) : (
          <>
            <span>{result.title}</span>
            <KeyCaps keys={listKeysOfCommand(result)} />
          </>
        )}
      </CommandItem>
    )
  }
  const groups = Map.groupBy(commands, ({ group }) => group)

  return (
    // Disable cmdk's filter, because it reorders DOM nodes that React manages.
    <CommandRoot label="Search" className={styles.root} shouldFilter={false} vimBindings={false} loop>
      <div className={styles.field}>
        <Search size={18} />
        <CommandInput
          ref={input}
          className={styles.input}
          placeholder={SEARCH_PROMPT}
          value={typed}
          onValueChange={onType}
        />
      </div>
      <p role="status" className={styles.empty}>
        {query !== '' && found.length === 0 ? `Nothing matches “${query}”.` : ''}
      </p>
      <CommandList className={styles.list} label="Results">
        {query === '' ? (
          typedObjectKeys(COMMAND_GROUP_LABELS)
            .filter((group) => groups.has(group))
            .map((group) => (
              <CommandGroup key={group} heading={COMMAND_GROUP_LABELS[group]} className={styles.group}>
                {groups.get(group)?.map(renderResult)}
              </CommandGroup>
            ))
        ) : found.length > 0 ? (
          found.map(renderResult)
        ) : (
          <CommandGroup heading="Try a topic" className={styles.group}>
            {nearestTopics.map((topic) => {
              const target = { path: formatTopicPath(topic) }
              const entry = { kind: 'topic', topic: undefined, title: topic.title, target, passages: [] } as const
              return renderResult({ entry, target, sentence: topic.description, words: [] })
            })}
          </CommandGroup>
        )}
      </CommandList>
    </CommandRoot>
  )
}
