import { listenToWindow } from '../../../ui/dom/listenToWindow.ts'

const REPEAT_INTERVAL_ms = 1000

/** Browsers report one of these origins for a file from the disk. A website cannot open such a file. */
const FILE_ORIGINS = ['null', 'file://']

/**
 * Replaces `BroadcastChannel` for a file from the disk, whose windows WebKit does not connect. A message goes to the
 * window that opened this one, to each window that has sent a message, and to their iframes. An iframe sends through
 * its parent.
 *
 * @param greeting is sent regularly, because a reloaded window has forgotten the windows that it opened.
 */
export function openWindowMessageChannel<Message>(
  name: string,
  onMessage: (message: Message) => void,
  greeting: Message,
): { send: (message: Message) => void; close: () => void } {
  const isIframe = window.frameElement !== null
  const peers = new Set<Window>(isIframe ? [window.parent] : window.opener ? [window.opener] : [])
  const send = (message: Message) => {
    for (const peer of peers) {
      const frames = isIframe ? [] : Array.from({ length: peer.length }, (_, i) => peer[i])
      for (const target of [peer, ...frames]) target?.postMessage({ name, message }, '*')
    }
  }
  const stopListening = listenToWindow({
    message: ({ data, origin, source }: MessageEvent<{ name?: string; message: Message } | undefined>) => {
      if (data?.name !== name || !FILE_ORIGINS.includes(origin)) return
      // The source is null if the window has closed.
      const sender = source as Window | null
      if (sender?.parent === window) return send(data.message)
      if (sender !== null && !isIframe) peers.add(sender)
      onMessage(data.message)
    },
  })
  const timer = isIframe ? undefined : setInterval(() => send(greeting), REPEAT_INTERVAL_ms)
  const close = () => {
    clearInterval(timer)
    stopListening()
  }
  return { send, close }
}
