/*
 * The protocol of the quorum lab for SPIN: one key on three replicas, with W = R = 2. One client writes the key once,
 * and each of the other clients reads it once. With WRITE_BACK, a get writes its result back before it returns.
 *
 * Messages may arrive in any order, so each message is a flag of its own and not an entry in a FIFO channel. Each
 * delivery is one transition. Like Clusterscope, the model deletes messages that can no longer have an effect.
 *
 * With only one put, the history is linearizable if no get returns the old value although it started after some
 * operation had returned the new value. No get can see the new value before the put has started.
 */
#define REPLICAS 3
#define QUORUM 2
#define CLIENTS (1 + READERS)
#define WRITER 0

mtype = { idle, reading, writing, done };

/* The messages in flight between one client and one replica. */
typedef Link { bit read; bit oldAnswer; bit newAnswer; bit write; bit ack };
typedef Client { mtype phase = idle; byte replies; bit sawNew; bit mustSeeNew; Link link[REPLICAS] };

Client client[CLIENTS];
bit hasNew[REPLICAS];
bit wasNewReturned;
hidden byte i, j;

/* Each process serves one client c and one replica r. */
#define c (_pid / REPLICAS)
#define r (_pid % REPLICAS)
#define me client[c]
#define wire client[c].link[r]

/* A write has no effect if its client has returned and its replica already has the value. */
inline dropUselessWrites() {
  for (i : 0 .. CLIENTS - 1) {
    for (j : 0 .. REPLICAS - 1) {
      if
      :: client[i].phase == done && hasNew[j] -> client[i].link[j].write = 0
      :: else
      fi
    }
  }
}

inline startWriting() {
  me.phase = writing; me.replies = 0; me.sawNew = 0; me.mustSeeNew = 0;
  for (i : 0 .. REPLICAS - 1) { me.link[i].write = 1 }
}

inline finish(returnsNew) {
  assert(returnsNew || !me.mustSeeNew);
  wasNewReturned = wasNewReturned || returnsNew;
  me.phase = done; me.replies = 0; me.sawNew = 0; me.mustSeeNew = 0;
  for (i : 0 .. REPLICAS - 1) { me.link[i].ack = 0 }
  dropUselessWrites()
}

inline finishReading() {
  for (i : 0 .. REPLICAS - 1) { me.link[i].read = 0; me.link[i].oldAnswer = 0; me.link[i].newAnswer = 0 }
  if
  :: WRITE_BACK && me.sawNew -> startWriting()
  :: else -> finish(me.sawNew)
  fi
}

/* Delivers the messages between client c and replica r. The process for replica 0 also starts the client. */
active [CLIENTS * REPLICAS] proctype Deliver() {
end:
  do
  :: d_step { r == 0 && me.phase == idle ->
       if
       :: c == WRITER -> startWriting()
       :: else ->
          me.phase = reading; me.mustSeeNew = wasNewReturned;
          for (i : 0 .. REPLICAS - 1) { me.link[i].read = 1 }
       fi; skip }
  :: d_step { wire.read -> wire.read = 0; wire.newAnswer = hasNew[r]; wire.oldAnswer = !hasNew[r] }
  :: d_step { wire.oldAnswer || wire.newAnswer ->
       me.sawNew = me.sawNew || wire.newAnswer; wire.oldAnswer = 0; wire.newAnswer = 0; me.replies++;
       if
       :: me.replies == QUORUM -> finishReading()
       :: else
       fi; skip }
  :: d_step { wire.write -> wire.write = 0; hasNew[r] = 1; wire.ack = (me.phase == writing); dropUselessWrites(); skip }
  :: d_step { wire.ack -> wire.ack = 0; me.replies++;
       if
       :: me.replies == QUORUM -> finish(1)
       :: else
       fi; skip }
  od
}
