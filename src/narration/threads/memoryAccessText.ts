import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { ThreadLabFact } from '../../protocols/threads/facts.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'

/** Describes a thread's access to shared memory. The sentence omits its subject, the thread's name. */
export function describeMemoryAccess(
  { access: { op, on }, answer, guard, lockNoun }: ThreadLabFact & { kind: 'accessAnswered' },
  thread: Address,
): Sentence {
  const { before, value, waits, holder, woken } = answer
  const lock = lockNoun === undefined ? `lock ${on}` : on
  const others = nodesInSentence(woken)
  switch (op) {
    case 'read':
      return say`reads ${changedValueInSentence(String(value))} from the shared variable “${on}”`
    case 'write':
      return say`${changedValueInSentence(`writes ${value}`)} to the shared variable “${on}”, which was ${before}`
    case 'add':
      return say`changes the shared variable “${on}” ${changedValueInSentence(`from ${before} to ${value}`)}`
    case 'lock':
      if (!waits) return say`${changedValueInSentence(`acquires ${lock}`)}`
      if (holder === thread)
        return say`requests ${lock}, which it already holds, so ${wrongValueInSentence('it blocks forever')}`
      return say`requests ${lock} and blocks, because ${nodeInSentence(holder as string)} holds it${answer.closesRing ? say`. Deadlock: ${wrongValueInSentence(`each thread waits for another’s ${lockNoun ?? 'lock'}`)}` : ''}`
    case 'try':
      return value === 1
        ? say`tries to acquire ${lock} and ${changedValueInSentence('succeeds')}`
        : say`fails to acquire ${lock}, because ${nodeInSentence(holder as string)} holds it`
    case 'unlock':
      if (woken.length > 0)
        return say`releases ${lock}. Thread ${others} is first in the queue and ${changedValueInSentence('acquires it')}`
      return holder === null
        ? say`${changedValueInSentence(`releases ${lock}`)}`
        : say`cannot release ${lock}, because ${nodeInSentence(holder)} holds it`
    case 'down':
      return waits
        ? say`blocks, because the semaphore “${on}” is 0`
        : say`decrements the semaphore “${on}” ${changedValueInSentence(`from ${before} to ${value}`)} and continues`
    case 'up':
      return woken.length > 0
        ? say`signals the semaphore “${on}”, which ${changedValueInSentence('unblocks')} thread ${others}`
        : say`increments the semaphore “${on}” ${changedValueInSentence(`from ${before} to ${value}`)}`
    case 'wait':
      return say`${guard ? `releases lock ${guard} and ` : ''}waits on the condition variable “${on}”${woken.length > 0 ? say`. Thread ${others} acquires the lock` : ''}`
    case 'notify':
    case 'broadcast':
      if (woken.length === 0)
        return say`notifies the condition variable “${on}”. No thread is waiting, so the notification has no effect`
      return say`notifies the condition variable “${on}” and ${changedValueInSentence('wakes')} ${others}${guard ? `, which must acquire lock ${guard} again` : ''}`
    case 'arrive':
      return waits
        ? say`reaches the barrier and waits for the other threads`
        : say`is the last to reach the barrier, so ${changedValueInSentence('the barrier opens')} and ${others} can continue`
  }
}
