import { callSegment, changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { configurationOf, entriesBetween, termAt } from './log.ts'
import type { Entry, Machine, Serial, Turn } from './state.ts'
import { entriesWords, label } from './words.ts'

export const valueIn = ({ values }: Machine, key: string): string | null =>
  values.find(([one]) => one === key)?.[1] ?? null

export const isApplied = ({ sessions }: Machine, { client, seq }: Serial): boolean =>
  seq <= (sessions[client]?.seq ?? 0)

export function reply({ ctx }: Turn, { client, seq }: Serial, value: string | null): void {
  const message = { kind: 'reply', seq, value } as const
  ctx.send(client, message)
  ctx.explain?.({ sends: say`sends ${callSegment(label(message))} to ${nodeSegment(client)}` })
}

/** Sends the saved reply to a request, unless its client has already moved on to a later request. */
export function replyAsApplied(turn: Turn, serial: Serial): void {
  const session = turn.s.machine.sessions[serial.client]
  if (session?.seq === serial.seq) reply(turn, serial, session.value)
}

/**
 * Applies the entries up to `index`. A retried request may be in the log twice, but its sequence number ensures that it
 * is applied only once (§8).
 */
export function applyUpTo(turn: Turn, index: number): void {
  const { s, settings } = turn
  for (const entry of entriesBetween(s, s.commitIndex, index)) {
    const { serial } = entry
    if (!(serial && isApplied(s.machine, serial) && settings.code.has('commit.once')))
      s.machine = after(s.machine, entry)
    if (serial && s.role === 'leader') replyAsApplied(turn, serial)
  }
  s.commitIndex = index
}

function after(machine: Machine, { command, serial }: Entry): Machine {
  const { values, sessions } = machine
  const value = command.do === 'get' ? valueIn(machine, command.key) : null
  return Object.freeze({
    values:
      command.do === 'put'
        ? [...values.filter(([key]) => key !== command.key), [command.key, command.value] as const]
        : values,
    sessions: serial ? { ...sessions, [serial.client]: { seq: serial.seq, value } } : sessions,
  })
}

/** Replaces the applied entries with a snapshot (§7). Each server does this independently. */
export function takeSnapshot({ s, ctx, settings }: Turn): void {
  const { commitIndex, snapshot } = s
  const lastIncludedTerm = termAt(s, commitIndex)
  if (lastIncludedTerm === undefined || commitIndex === snapshot.lastIncludedIndex) return
  const { index, ...configuration } = configurationOf(s, settings.servers, commitIndex)
  const covers = [...snapshot.covers, ...entriesBetween(s, 0, commitIndex)]
  s.log = entriesBetween(s, commitIndex)
  s.snapshot = Object.freeze({
    lastIncludedIndex: commitIndex,
    lastIncludedTerm,
    machine: s.machine,
    configuration: index > 0 ? configuration : snapshot.configuration,
    covers,
  })
  ctx.explain?.({ sends: say`${changeSegment(`takes a snapshot of ${entriesWords(1, commitIndex)}`)}` })
}
