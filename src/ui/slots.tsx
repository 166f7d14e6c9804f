import { type ComponentType, createContext, use } from 'react'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { MessageRecord } from '../engine/record/step.ts'
import type { MutablePseudocodeLine } from '../engine/scenario/codeMutations.ts'
import type { ItemMentionedInNarration } from '../scene/mention.ts'
import type { StepAxis } from '../scene/timeline/stepAxis.ts'
import type { LoadedRun } from '../store/session/openRun.ts'
import type { HtmlElementRef } from './hooks/useElementSize.ts'
import type { InvariantRowModel } from './invariants/InvariantRow.tsx'
import type { InvariantAtCursor } from './invariants/invariantRows.ts'
import type { MenuItem } from './menus/ContextMenu.tsx'
import type { PseudocodeLineVariant } from './panes/lineVariant.ts'
import type { SidebarPane } from './panes/sidebarPane.ts'
import type { TryItEntryDefinition } from './tryIt.ts'

/** The places where a feature can add a component, with the props that the component receives. */
export interface FeaturePropsBySlotName {
  /**
   * Covers parts of the run page. In Predict mode, the component can replace the sidebar by using the CSS class
   * `sidebarClass`.
   */
  PageOverlay: { figure: HtmlElementRef; sidebarClass: string | undefined }
  /** Appears at the bottom of the State panel. */
  SidebarFooter: object
  /** Stays at the bottom of every pane of a lab, except the Invariants pane. */
  SidebarAlert: { opened: LoadedRun; rows: readonly InvariantAtCursor[] }
  /** SVG on top of the timeline. `trackY` is the y coordinate of its track. */
  TimelineOverlay: { axis: StepAxis; trackY: number }
  /** SVG that moves with a message in the figure. `x` and `y` are relative to the message's center. */
  MessageBadge: { message: MessageId; x: number; y: number }
  /** Appears after the list of messages in flight. */
  InFlightAction: { opened: LoadedRun; className: string | undefined }
  /**
   * Appears inside the card that opens for a hovered item of the narration. If `mention` is undefined, the item is a
   * glossary term.
   */
  HoverActions: { opened: LoadedRun; mention: ItemMentionedInNarration | undefined }
  /** Appears beside a line of pseudocode that the user can disable or replace. `text` is the original line. */
  ListingLineMenu: { mutation: MutablePseudocodeLine; variant: PseudocodeLineVariant; text: string }
}

export type InvariantListProps = { opened: LoadedRun; rows: readonly InvariantRowModel[] }

type SlotComponents = { readonly [Name in keyof FeaturePropsBySlotName]?: ComponentType<FeaturePropsBySlotName[Name]> }

/**
 * The components that a feature adds to the run page. Shared components never import a feature. They render named
 * placeholders (slots), and `app/features.ts` lists the features that fill them.
 */
export interface RunPageFeature extends SlotComponents {
  /** Fills the side panel after `openPanel` is called with its id. */
  readonly panel?: SidebarPane
  /** A tab of the State panel in every lab, before the lab's own tabs. */
  readonly pane?: SidebarPane
  /** Entries of Try it in the More menu. */
  readonly tryIt?: readonly TryItEntryDefinition[]
  /** Replaces the plain list in the Invariants pane. */
  readonly InvariantList?: ComponentType<InvariantListProps>
  /** Returns the last items of a message's menu. */
  readonly messageMenuItems?: (message: MessageRecord) => readonly MenuItem[]
  /** Called when the user clicks the name of a field in the node inspector. */
  readonly onFieldClick?: (address: string | undefined, field: string) => void
}

/** Only the run page provides features. Slots stay empty in embeds and comparisons. */
export const RunPageFeaturesContext = createContext<readonly RunPageFeature[]>([])

/** Returns the features' contributions to a slot, in the order of the feature list. */
export function useFeatureSlotContents<Name extends keyof RunPageFeature>(
  name: Name,
): NonNullable<RunPageFeature[Name]>[] {
  return use(RunPageFeaturesContext).flatMap((feature) => (feature[name] ? [feature[name]] : []))
}

type SlotRequest = {
  [Name in keyof FeaturePropsBySlotName]: { name: Name } & FeaturePropsBySlotName[Name]
}[keyof FeaturePropsBySlotName]

/** Renders the components that features add to a slot. */
export function FeatureSlot({ name, ...props }: SlotRequest) {
  return (useFeatureSlotContents(name) as ComponentType<object>[]).map((Content, i) => <Content key={i} {...props} />)
}
