import { CommandEmpty, CommandGroup, CommandInput, CommandItem, CommandList, CommandRoot } from 'cmdk'
import { Search } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { LabCommand, ListedLab } from '../labs/lab.ts'
import { COMMAND_GROUP_LABELS, type CommandGroup as GroupName } from './commandGroups.ts'
import { listCommands } from './commands.ts'
import { Keys } from './Keys.tsx'
import type { Command } from './keyCommands.ts'
import styles from './Palette.module.css'
import { searchCommands } from './searchCommands.ts'

export interface PaletteListProps {
  readonly labs: readonly ListedLab[]
  /** Commands of the lab that is shown. */
  readonly ofLab: readonly LabCommand[] | undefined
  /** A command was chosen. */
  onDone(): void
}

/** What the palette shows: a field, and the commands that it finds, in their groups. */
export function PaletteList({ labs, ofLab, onDone }: PaletteListProps) {
  const [query, setQuery] = useState('')
  const input = useRef<HTMLInputElement>(null)
  // Not `autoFocus`, which comes before the dialog is shown, and so to nothing.
  useEffect(() => input.current?.focus(), [])
  const commands = useMemo(() => listCommands(labs, ofLab).filter(({ id }) => id !== 'palette'), [labs, ofLab])
  const found = searchCommands(commands, query)
  const groups = groupsOf(found, query)

  const choose = (command: Command) => {
    // First, so that the focus is back on the page before the command moves it.
    onDone()
    command.run()
  }

  return (
    // The search is the project's own: cmdk sorts what React drew behind React's back.
    <CommandRoot label="Commands" className={styles.root} shouldFilter={false} vimBindings={false} loop>
      <div className={styles.field}>
        <Search size={18} aria-hidden="true" />
        <CommandInput
          ref={input}
          className={styles.input}
          placeholder="Search commands, or type a step number"
          value={query}
          onValueChange={setQuery}
        />
      </div>
      <CommandList className={styles.list} label="Commands">
        <CommandEmpty className={styles.empty}>{nothingFound(query)}</CommandEmpty>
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
                  <span>{command.title}</span>
                  <Keys keys={command.keys} />
                </CommandItem>
              ))}
          </CommandGroup>
        ))}
      </CommandList>
    </CommandRoot>
  )
}

const ORDER = Object.keys(COMMAND_GROUP_LABELS) as readonly GroupName[]

/** The groups of commands: in their order, or for a search by their best hits. */
function groupsOf(commands: readonly Command[], query: string): readonly GroupName[] {
  const groups = [...new Set(commands.map(({ group }) => group))]
  return query.trim() === '' ? ORDER.filter((group) => groups.includes(group)) : groups
}

function nothingFound(query: string): string {
  return /^\s*\d+\s*$/.test(query) ? `This run has no step ${query.trim()}.` : `No command matches “${query.trim()}”.`
}
