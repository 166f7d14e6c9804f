import { range } from 'd3-array'
import { sumOfField } from '../../../protocols/collections.ts'
import type { HdfsBlockViewModel, HdfsStorageViewModel } from './hdfsViewModel.ts'

/** A file as its users see it: a sequence of bytes that is cut into blocks. */
export interface FileStrip {
  readonly name: string
  /** Undefined while a job is writing the file. */
  readonly bytes: number | undefined
  /** A piece has no block until the namenode has allocated one. */
  readonly pieces: readonly { readonly block: HdfsBlockViewModel | undefined; readonly bytes: number }[]
}

/** Returns the files of the namenode, and the file that a user has started to write. */
export function listFileStrips({ files, lastRequest, blockBytes }: HdfsStorageViewModel): FileStrip[] {
  const strips = new Map<string, FileStrip>()
  for (const { name, isOpen, blocks } of files) {
    const pieces = blocks.map((block) => ({ block, bytes: block.bytes ?? blockBytes }))
    strips.set(name, { name, bytes: isOpen ? undefined : sumOfField(pieces, 'bytes'), pieces })
  }
  const { file: name = '', bytesToWrite: bytes } = lastRequest ?? {}
  const known = strips.get(name)
  if (bytes !== undefined && known?.bytes === undefined) {
    const pieces = range(0, bytes, blockBytes).map((offset, i) => ({
      block: known?.pieces[i]?.block,
      bytes: Math.min(blockBytes, bytes - offset),
    }))
    strips.set(name, { name, bytes, pieces })
  }
  return [...strips.values()]
}
