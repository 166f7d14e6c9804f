import { isStateDraftProxy } from './draft.ts'

/** Frozen values are often large and sent many times, so each is searched only once. */
const checkedFrozen = new WeakSet<object>()

/** Throws if a message contains, at any depth, a part of its sender's state that could change while it is in flight. */
export function assertMessageSharesNoState(message: unknown): void {
  const path = findDraft(message)
  if (path === undefined) return
  const part = path.length === 0 ? 'The message' : `The message's field "${path.join('.')}"`
  throw new TypeError(`${part} is part of the sender's state. Send a copy instead.`)
}

function findDraft(value: unknown): string[] | undefined {
  if (typeof value !== 'object' || value === null || checkedFrozen.has(value)) return undefined
  if (isStateDraftProxy(value)) return []
  for (const field in value) {
    const path = findDraft((value as Record<string, unknown>)[field])
    if (path !== undefined) return [field, ...path]
  }
  if (Object.isFrozen(value)) checkedFrozen.add(value)
  return undefined
}
