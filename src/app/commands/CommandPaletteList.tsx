import { CommandEmpty, CommandGroup, CommandInput, CommandItem, CommandList, CommandRoot } from 'cmdk'
import { Search } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { distinctItems, typedObjectKeys } from '../../engine/text/collections.ts'
import type { LabCommand, LabWithContents } from '../../labs/lab.ts'
import { FinishedLessonTick } from '../progress/FinishedLessonTick.tsx'
import type { AppCommand } from './appCommand.ts'
import styles from './CommandPalette.module.css'
import { COMMAND_GROUP_LABELS, type CommandGroup as GroupName } from './commandGroups.ts'
import { KeyCaps } from './KeyCaps.tsx'
import { listKeysOfCommand } from './keyEvents.ts'
import { listCommands } from './listCommands.ts'
import { searchCommands } from './searchCommands.ts'

export interface CommandPaletteListProps {
  readonly labs: readonly LabWithContents[]
  readonly labCommands: readonly LabCommand[] | undefined
  /** Called when the user chooses a command. */
  onDone(): void
}

/** The content of the command palette: a search field and the matching commands, in groups. */
export function CommandPaletteList({ labs, labCommands, onDone }: CommandPaletteListProps) {
  const [query, setQuery] = useState('')
  const input = useRef<HTMLInputElement>(null)
  // `autoFocus` would have no effect, because it runs before the dialog is shown.
  useEffect(() => input.current?.focus(), [])
  // The closed menus render their entries together with this list, so the entries can be read only afterward.
  const [commands, setCommands] = useState<readonly AppCommand[]>([])
  useLayoutEffect(
    // oxlint-disable-next-line react/set-state-in-effect -- the commands are read from the DOM
    () => setCommands(listCommands(labs, labCommands).filter(({ id }) => id !== 'palette')),
    [labs, labCommands],
  )
  const found = searchCommands(commands, query)
  const groups = orderGroups(found, query)

  const choose = (command: AppCommand) => {
    // Close the palette first, so that the focus is back on the page before the command moves it.
    onDone()
    command.run()
  }

  return (
    // Disable cmdk's filter, because it reorders DOM nodes that React manages. `searchCommands` filters instead.
    <CommandRoot label="Commands" className={styles.root} shouldFilter={false} vimBindings={false} loop>
      <div className={styles.field}>
        <Search size={18} />
        <CommandInput
          ref={input}
          className={styles.input}
          placeholder="Search pages, actions and layers, or type a step number"
          value={query}
          onValueChange={setQuery}
        />
      </div>
      <CommandList className={styles.list} label="Commands">
        <CommandEmpty className={styles.empty}>{formatNoResults(query)}</CommandEmpty>
        {groups.map((group) => (
          <CommandGroup key={group} heading={COMMAND_GROUP_LABELS[group]} className={styles.group}>
            {found
              .filter((command) => command.group === group)
              .map((command) => (
                <CommandItem
                  key={command.id}
                  value={command.id}
                  className={styles.item}
                  onSelect={() => choose(command)}
                >
                  <span>
                    {command.title}
                    {command.lesson && <FinishedLessonTick name={command.lesson} />}
                  </span>
                  <KeyCaps keys={listKeysOfCommand(command)} />
                </CommandItem>
              ))}
          </CommandGroup>
        ))}
      </CommandList>
    </CommandRoot>
  )
}

const GROUP_ORDER = typedObjectKeys(COMMAND_GROUP_LABELS)

/** Returns the command groups in their default order or, during a search, ordered by their best match. */
function orderGroups(commands: readonly AppCommand[], query: string): readonly GroupName[] {
  const groups = distinctItems(commands.map(({ group }) => group))
  return query.trim() === '' ? GROUP_ORDER.filter((group) => groups.includes(group)) : groups
}

function formatNoResults(query: string): string {
  return /^\s*\d+\s*$/.test(query) ? `This run has no step ${query.trim()}.` : `No command matches “${query.trim()}”.`
}
