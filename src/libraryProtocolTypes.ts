// The public types for writing a protocol. This file is published unchanged, so it must not import anything.

/** A value that a state or a message may contain. */
export type PlainValue =
  null | boolean | number | string | readonly PlainValue[] | { readonly [key: string]: PlainValue }

/** The type of a protocol's messages, unless the protocol names its own type. */
export interface DefaultMessage {
  /** The label of the message in the figure. */
  readonly type: string
  readonly [field: string]: PlainValue
}

/** The last argument of every handler. A handler can affect the rest of the system only through this object. */
export interface ProtocolContext<Message = DefaultMessage> {
  /** The name of the node that runs the handler. */
  readonly self: string
  /** The names of all nodes. */
  readonly nodes: readonly string[]
  /** The names of all other nodes. */
  readonly peers: readonly string[]
  /** Sends a copy of the message to one node. */
  send(to: string, message: Message): void
  /** Sends a copy of the message to every other node. */
  broadcast(message: Message): void
  /** Calls `onTimer` once, after `ms` milliseconds of simulated time. Replaces a timer with the same name. */
  setTimer(name: string, ms: number): void
  clearTimer(name: string): void
  /** Returns one of the options. A run chooses at random, and the model checker tries every option. */
  choose<const Option extends PlainValue>(options: readonly Option[]): Option
  /** Sets the text that describes this step. */
  say(text: string): void
  /** Marks a line of `pseudocode` as running, and shows the values beside it. */
  line(name: string, ...values: readonly PlainValue[]): void
}

/** Code that runs when a user clicks the command's button. */
export type ProtocolCommandHandler<State, Message> = (state: State, ctx: ProtocolContext<Message>) => void

/**
 * The name of a field in a node's state. If `State` has no fields, any string is allowed, because TypeScript checks the
 * `durable` list once before it has inferred the state's type.
 */
type StateField<State> = State extends unknown ? (keyof State extends never ? string : keyof State & string) : never

/** Something that happened in a run. */
export interface ProtocolRunEvent<State = object, Message = PlainValue> {
  readonly step: number
  readonly kind:
    | 'start'
    | 'message'
    | 'timer'
    | 'command'
    | 'crash'
    | 'recover'
    | 'lost'
    | 'delay'
    | 'duplicate'
    | 'partition'
    | 'heal'
  /** The event as a clause in the past tense, such as "[C] crashed". */
  readonly text: string
  /** The node at which the event happened, or the receiver of the message. */
  readonly node?: string
  readonly from?: string
  readonly message?: Message
  /** The name of the timer or command. */
  readonly name?: string
  /** The reason why the message was lost. */
  readonly reason?: 'dropped' | 'network' | 'partition' | 'receiverDown'
  /** The node's state after the event. */
  readonly state?: State
}

/** The second argument of `conclusion`. If `conclusion` reads a list that is too long, the page writes the text. */
export interface ProtocolRunSummary<State = object, Message = PlainValue> {
  readonly nodes: readonly string[]
  /** The nodes that are down at the end. */
  readonly crashed: readonly string[]
  /** The invariants that were false after some step. */
  readonly violated: readonly string[]
  /** False if the run was stopped while a message or a timer was pending. */
  readonly isIdle: boolean
  readonly events: readonly ProtocolRunEvent<State, Message>[]
  /** The messages that never arrived. */
  readonly lost: readonly ProtocolRunEvent<State, Message>[]
  /** The crashes and partitions, and the messages that the network dropped, delayed or duplicated. */
  readonly faults: readonly ProtocolRunEvent<State, Message>[]
  /** Returns a text such as "[A], [B] and [C]". */
  formatNodes(names: readonly string[]): string
}

/** Describes how the figure draws a protocol. Every function returns plain data, or nothing to keep the default. */
export interface ProtocolView<State = object, Message = DefaultMessage> {
  /** These words are drawn as colored chips wherever they appear. */
  readonly colors?: Readonly<Record<string, `value-${'red' | 'blue' | 'green' | 'plum' | 'brown'}`>>
  node?(
    state: Readonly<State>,
    id: string,
  ):
    | {
        readonly role?: string
        /** The nodes of one group are drawn side by side. */
        readonly group?: string
        readonly status?: string | readonly [word: string, tone: 'idle' | 'waiting' | 'working' | 'done' | 'blocked']
        readonly fields?: Readonly<Record<string, PlainValue>>
      }
    | undefined
  message?(
    message: Message,
  ): { readonly label?: string; readonly fields?: Readonly<Record<string, PlainValue>> } | undefined
  /** Returns the sets of nodes to outline. `state` belongs to the node that ran in the step, and is empty if none ran. */
  sets?(
    state: Partial<Readonly<State>>,
    all: readonly Readonly<State>[],
    crashed: readonly string[],
  ): readonly { readonly nodes: readonly string[]; readonly label?: string }[] | undefined
}

/** The default export of a protocol file. The handlers change `state` in place. */
export interface ProtocolDefinition<State extends object = object, Message = DefaultMessage> {
  readonly nodes: readonly string[]
  /** Returns the initial state of a node, as plain JSON data. */
  init(id: string): State
  /** The fields that survive a crash. A crash resets all other fields to their initial values. */
  readonly durable?: readonly NoInfer<StateField<State>>[]
  /** Runs once at every node, before anything else happens. */
  onStart?(state: NoInfer<State>, ctx: ProtocolContext<Message>): void
  onMessage?(state: NoInfer<State>, message: Message, from: string, ctx: ProtocolContext<Message>): void
  onTimer?(state: NoInfer<State>, name: string, ctx: ProtocolContext<Message>): void
  /** Runs when a crashed node restarts. */
  onRecover?(state: NoInfer<State>, ctx: ProtocolContext<Message>): void
  /** The commands that a user can run, by name. A command is available at every node, unless it lists its `nodes`. */
  readonly commands?: Readonly<
    Record<
      string,
      | ProtocolCommandHandler<NoInfer<State>, Message>
      | { readonly nodes?: readonly string[]; readonly run: ProtocolCommandHandler<NoInfer<State>, Message> }
    >
  >
  /** Conditions that must be true after every step. `all` lists the states in the order of `nodes`. */
  readonly invariants?: Readonly<Record<string, (all: readonly Readonly<NoInfer<State>>[]) => boolean>>
  /** End conditions, which must be true whenever nothing more can happen. `crashed` names the nodes that are down. */
  readonly eventually?: Readonly<
    Record<string, (all: readonly Readonly<NoInfer<State>>[], crashed: readonly string[]) => boolean>
  >
  /** The procedures that the Code panel shows, by title. Each maps the names for `ctx.line` to the text of its lines. */
  readonly pseudocode?: Readonly<Record<string, Readonly<Record<string, string>>>>
  readonly view?: ProtocolView<NoInfer<State>, Message>
  /**
   * Returns the outcome of a finished run and its cause, in at most 260 characters. `*text*` is highlighted, and `[A]`
   * is drawn as the node A. If it returns nothing, the page writes the text.
   */
  conclusion?(
    all: readonly Readonly<NoInfer<State>>[],
    run: ProtocolRunSummary<NoInfer<State>, Message>,
  ): string | undefined
}
