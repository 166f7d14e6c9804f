import type { Fact } from '../engine/kernel/fact.ts'
import type { Milestone } from '../engine/kernel/milestone.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { World } from '../engine/kernel/world.ts'
import type { StepExplanation, StepTimelineAnnotation } from '../engine/record/stepNote.ts'
import type { FactNarrator, LabProtocol, ProtocolNarration } from '../engine/run/protocol.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { guardStory } from './story/guardStory.ts'
import type { LabStory } from './story/labStory.ts'

type FactTable<F extends Fact, Result, Self> = {
  readonly [Kind in F['kind']]: (fact: Extract<F, { kind: Kind }>, self: Self, world?: World) => Result
}

/**
 * For each kind of fact (something that a node reports during a step), the function that describes it in a sentence. A
 * missing kind is a compile error. `self` is the node that reported the fact.
 */
export type SentencesByFactKind<F extends Fact, Self = Address> = FactTable<
  F,
  StepExplanation | readonly StepExplanation[],
  Self
>

/**
 * Gives some kinds of fact a milestone on the timeline, or marks their step as routine so that the step controls skip
 * it. These functions run for every recorded step, so they must be fast.
 */
export type TimelineMarksByFactKind<F extends Fact, Self = Address> = Partial<
  FactTable<F, Milestone | 'routine' | undefined, Self>
>

const ROUTINE: StepTimelineAnnotation = { routine: true }

export function createFactNarration<F extends Fact, Self extends Address = Address>(
  sentences: SentencesByFactKind<F, Self>,
  marks: TimelineMarksByFactKind<F, Self> = {},
): FactNarrator {
  // The compiler cannot see that `table[fact.kind]` accepts `fact`.
  const lookUp = <Result>(table: Partial<FactTable<F, Result, Self>>, { kind }: Fact) =>
    table[kind as F['kind']] as ((fact: Fact, self: Address, world?: World) => Result) | undefined
  return {
    describe: (fact, self, world) => [lookUp(sentences, fact)?.(fact, self, world) ?? []].flat(),
    mark(fact, self) {
      const mark = lookUp(marks, fact)?.(fact, self)
      return mark === 'routine' ? ROUTINE : mark && { milestone: mark }
    },
  }
}

/** The text that a lab adds to its protocol. `stuck` and `userCodeFailure` replace those of `Protocol.progress`. */
type LabNarration<S, M, T, C, Input extends Scenario> = ProtocolNarration<S, M> &
  Pick<NonNullable<LabProtocol<S, M, T, C, Input>['progress']>, 'stuck' | 'userCodeFailure'> & {
    /** A story reads a `FinishedRun` with the lab's own types. */
    readonly story?: Omit<LabStory<never>, 'suggest'> & { suggest?(run: never): unknown }
  }

export function withNarration<S, M, T, C, Input extends Scenario>(
  protocol: LabProtocol<S, M, T, C, Input>,
  { stuck, userCodeFailure, story, ...narration }: NoInfer<LabNarration<S, M, T, C, Input>>,
): LabProtocol<S, M, T, C, Input> & { readonly story?: LabStory } {
  // The cast is safe, because a story is given only runs of its own lab.
  const own = story as LabStory | undefined
  return {
    ...protocol,
    story: own && 'document' in globalThis ? guardStory(own) : own,
    narration,
    progress: { ...protocol.progress, ...(stuck && { stuck }), ...(userCodeFailure && { userCodeFailure }) },
  }
}
