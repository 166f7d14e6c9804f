import type { Address } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ThreadLabFact } from '../../protocols/threads/facts.ts'
import type { ThreadsMessage } from '../../protocols/threads/state.ts'
import { formatThreadsMessage } from '../../protocols/threads/text.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import { describeMemoryAccess } from './memoryAccessText.ts'
import { THREADS_OUTCOME_TEXTS } from './outcomeText.ts'

const subject = (self: Address) => say`Thread ${nodeInSentence(self)}`
const quote = (message: ThreadsMessage) => messageInSentence(formatThreadsMessage(message))

export const threadFactSentences: SentencesByFactKind<ThreadLabFact> = {
  threadStarted: (_, self) => explanation`${subject(self)} is ready to run`,
  threadWoken: (_, self) => explanation`${subject(self)} is unblocked and can run again`,
  threadBlocked: ({ line }) => ({ line, value: 'blocked' }),
  lineFinished: ({ line, assigned, condition }) => ({
    line,
    ...(assigned && { value: Object.values(assigned).join(', ') }),
    ...(condition !== undefined && { value: condition ? 'yes' : 'no' }),
  }),
  violationCaused: ({ violation }) => explanation`Error: ${wrongValueInSentence(THREADS_OUTCOME_TEXTS[violation])}`,

  accessStarted: ({ access }, self) =>
    explanation`${subject(self)} is scheduled and starts ${quote(access)} on shared memory`,
  accessPerformed: ({ access, thread }) =>
    explanation`Shared memory performs ${quote(access)} for thread ${nodeInSentence(thread)}`,
  accessAnswered: (fact, self) => explanation`${subject(self)} ${describeMemoryAccess(fact, self)}`,
  schedulerChanged: ({ by }) =>
    explanation`From now on, ${by === 'hand' ? 'you choose which thread runs next' : 'the scheduler picks the next thread at random'}`,

  mailSent: ({ mail, to }, self) => ({
    says: say`${subject(self)} calls send()`,
    sends: say`sends the message ${quote(mail)} to ${nodeInSentence(to)}`,
  }),
  mailQueued: ({ mail }, self) =>
    explanation`${subject(self)} is not receiving yet, so the message ${quote(mail)} waits in its inbox`,
  mailReceived: ({ from, value }, self) =>
    explanation`${subject(self)} receives the value ${value} from ${nodeInSentence(from)}`,
  inboxEmpty: (_, self) => explanation`${subject(self)} calls receive() and blocks, because its inbox is empty`,

  localIncremented: ({ value }, self) =>
    explanation`${subject(self)} increments its local variable: ${changedValueInSentence(`r = ${value}`)}. Other threads cannot see this change`,
  criticalSectionCrossed: ({ isEntry, count }, self) =>
    explanation`${subject(self)} ${isEntry ? 'enters' : 'leaves'} the critical section, which now contains ${changedValueInSentence(formatCount(count, 'thread'))}`,
  bufferChanged: ({ isAdded, count, capacity }, self) =>
    explanation`${subject(self)} ${isAdded ? 'adds an item to' : 'takes an item from'} the buffer, so ${changedValueInSentence(`${count} of its ${capacity} slots`)} ${count === 1 ? 'is' : 'are'} full`,
  philosopherAte: (_, self) => explanation`${subject(self)} holds both forks and ${changedValueInSentence('eats')}`,
  hairCut: ({ count }, self) =>
    explanation`${subject(self)} cuts a customer’s hair and completes ${changedValueInSentence(`haircut ${count}`)}`,
  customerLeft: (_, self) => explanation`${subject(self)} finds no free chair and leaves`,
  ingredientsLaid: ({ pair, ingredients }, self) =>
    explanation`${subject(self)} puts ${changedValueInSentence(ingredients.join(' and '))} (pair ${pair}) on the table`,
  ingredientsTaken: ({ ingredients }, self) =>
    explanation`${subject(self)} takes ${changedValueInSentence(ingredients.join(' and '))} in one atomic step`,
  smoked: (_, self) => explanation`${subject(self)} has all three ingredients and ${changedValueInSentence('smokes')}`,
  resultStored: ({ from, value, slot }, self) =>
    explanation`${subject(self)} receives the result ${value} from ${nodeInSentence(from)} and ${changedValueInSentence(`stores it in r${slot}`)}`,
  jobQueueChecked: ({ job, isEmpty }, self) =>
    explanation`${subject(self)} finds that ${isEmpty ? 'the queue is empty and stops' : `job ${job} exists, so it continues`}`,
  jobDone: ({ job }, self) => explanation`${subject(self)} ${changedValueInSentence(`does job ${job}`)}`,
}
