import { distinctItems } from '../../engine/text/collections.ts'
import type { ConfiguredThreadProgram } from './code.ts'
import type { ThreadsRole } from './facts.ts'
import type { MemoryAccess, MemoryAccessResult, SharedMemoryState, SharedObjectState } from './state.ts'

/** Creates the role of shared memory. It performs one access at a time and keeps the queues of blocked threads. */
export function createSharedMemoryRole(code: ConfiguredThreadProgram): ThreadsRole<SharedMemoryState> {
  return {
    onMessage(memory, access, from, ctx) {
      if (access.kind !== 'access') return
      const answer = performAccess(code, memory, access, from as string)
      // Wake the other threads before answering the calling thread. The answer completes the line of code, so all
      // effects of the line must be visible by then.
      for (const name of answer.woken)
        if (findObjectThatBlocksThread(memory, name) === undefined) ctx.send(name, { kind: 'wake' })
      ctx.send(from, answer)
      ctx.note?.({ kind: 'accessPerformed', access, thread: from })
    },
    onTimer() {},
    onCommand(memory, command, ctx) {
      if (command.do !== 'schedule') return
      memory.scheduler = command.by
      memory.isTakenOver = true
      ctx.note?.({ kind: 'schedulerChanged', by: command.by })
    },
  }
}

function performAccess(
  { shared }: ConfiguredThreadProgram,
  memory: SharedMemoryState,
  { op, on, value = 0 }: MemoryAccess,
  thread: string,
): MemoryAccessResult {
  const cell = memory.cells[on] as SharedObjectState
  const guard = memory.cells[shared[on]?.lock ?? '']
  const before = cell.value
  let woken: string[] = []
  switch (op) {
    case 'write':
      cell.value = value
      break
    case 'add':
      cell.value += value
      break
    case 'lock':
      acquire(cell, thread)
      break
    case 'try':
      cell.holder ??= thread
      memory.gaveWay = cell.holder === thread ? [] : distinctItems([...memory.gaveWay, thread]).sort()
      break
    case 'unlock':
      woken = release(cell, thread)
      // `gaveWay` lists the threads that failed to get a lock and will retry. An unlock by a thread outside this list
      // means that the thread has finished its work. That is progress and not a livelock, so clear the list.
      if (memory.gaveWay.length > 0 && !memory.gaveWay.includes(thread)) memory.gaveWay = []
      break
    case 'down':
      if (cell.value > 0) cell.value--
      else cell.queue.push(thread)
      break
    case 'up':
      woken = cell.queue.splice(0, 1)
      if (woken.length === 0) cell.value++
      break
    case 'wait':
      cell.queue.push(thread)
      if (guard) woken = release(guard, thread)
      break
    case 'notify':
    case 'broadcast':
      woken = cell.queue.splice(0, op === 'notify' ? 1 : cell.queue.length)
      if (guard) for (const name of woken) acquire(guard, name)
      break
    case 'arrive':
      if (cell.queue.length + 1 < cell.value) cell.queue.push(thread)
      else woken = cell.queue.splice(0, cell.queue.length)
      break
  }
  return {
    kind: 'answer',
    before,
    value: op === 'try' ? Number(cell.holder === thread) : cell.value,
    waits: cell.queue.includes(thread),
    holder: cell.holder,
    woken: [...woken],
    closesRing: isInDeadlockCycle(memory, thread),
  }
}

function acquire(lock: SharedObjectState, thread: string): void {
  if (lock.holder === null) lock.holder = thread
  else lock.queue.push(thread)
}

/** Releases a lock and passes it to the thread that has waited longest. Returns the woken threads. */
function release(lock: SharedObjectState, thread: string): string[] {
  if (lock.holder !== thread) return []
  const next = lock.queue.splice(0, 1)
  lock.holder = next[0] ?? null
  return next
}

/** Returns the name of the shared object on which a thread is blocked, if any. */
export function findObjectThatBlocksThread({ cells }: SharedMemoryState, thread: string): string | undefined {
  return Object.keys(cells).find((name) => cells[name]?.queue.includes(thread))
}

/**
 * Returns whether a thread is on a cycle of the wait-for graph, where each edge leads from a blocked thread to the
 * holder of its lock.
 */
export function isInDeadlockCycle(memory: SharedMemoryState, thread: string): boolean {
  const visited = new Set<string>()
  let current: string | null | undefined = thread
  while (current != null && !visited.has(current)) {
    visited.add(current)
    current = memory.cells[findObjectThatBlocksThread(memory, current) ?? '']?.holder
  }
  return current === thread
}
