// Generated from proto/ by "npm run codegen". Do not edit.
import $protobuf from "@lolraft/proto-kit/protobuf/internal";

/** Namespace lol. */
export namespace lol {

    /** Namespace kvs. */
    namespace kvs {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a Command.
             * @deprecated Use lol.kvs.v1.Command.$Properties instead.
             */
            interface ICommand extends lol.kvs.v1.Command.$Properties {
            }

            /**
             * A command as stored in the log. A server stops its group on an unknown field, because skipping the field would
             * make the replicas diverge.
             */
            class Command {

                /**
                 * Constructs a new Command.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Command.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Command put. */
                put?: (lol.kvs.v1.Put.$Properties|null);

                /** Command deleteRange. */
                deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                /** Command txn. */
                txn?: (lol.kvs.v1.Txn.$Properties|null);

                /** Command compact. */
                compact?: (lol.kvs.v1.Compact.$Properties|null);

                /** Command setRetention. */
                setRetention?: (lol.kvs.v1.SetRetention.$Properties|null);

                /** Command leaseGrant. */
                leaseGrant?: (lol.kvs.v1.LeaseGrant.$Properties|null);

                /** Command leaseRevoke. */
                leaseRevoke?: (lol.kvs.v1.LeaseRevoke.$Properties|null);

                /** Command leaseExpire. */
                leaseExpire?: (lol.kvs.v1.LeaseExpire.$Properties|null);

                /** Command leaseCheckpoint. */
                leaseCheckpoint?: (lol.kvs.v1.LeaseCheckpoint.$Properties|null);

                /** Command guarded. */
                guarded?: (lol.kvs.v1.Guarded.$Properties|null);

                /** Command body. */
                body?: ("put"|"deleteRange"|"txn"|"compact"|"setRetention"|"leaseGrant"|"leaseRevoke"|"leaseExpire"|"leaseCheckpoint"|"guarded");

                /**
                 * Encodes the specified Command message. Does not implicitly {@link lol.kvs.v1.Command.verify|verify} messages.
                 * @param message Command message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Command.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Command message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Command & lol.kvs.v1.Command.$Shape} Command
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Command & lol.kvs.v1.Command.$Shape;
            }

            namespace Command {

                /** Properties of a Command. */
                interface $Properties {

                    /** Command put */
                    put?: (lol.kvs.v1.Put.$Properties|null);

                    /** Command deleteRange */
                    deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                    /** Command txn */
                    txn?: (lol.kvs.v1.Txn.$Properties|null);

                    /** Command compact */
                    compact?: (lol.kvs.v1.Compact.$Properties|null);

                    /** Command setRetention */
                    setRetention?: (lol.kvs.v1.SetRetention.$Properties|null);

                    /** Command leaseGrant */
                    leaseGrant?: (lol.kvs.v1.LeaseGrant.$Properties|null);

                    /** Command leaseRevoke */
                    leaseRevoke?: (lol.kvs.v1.LeaseRevoke.$Properties|null);

                    /** Command leaseExpire */
                    leaseExpire?: (lol.kvs.v1.LeaseExpire.$Properties|null);

                    /** Command leaseCheckpoint */
                    leaseCheckpoint?: (lol.kvs.v1.LeaseCheckpoint.$Properties|null);

                    /** Command guarded */
                    guarded?: (lol.kvs.v1.Guarded.$Properties|null);

                    /** Command body */
                    body?: ("put"|"deleteRange"|"txn"|"compact"|"setRetention"|"leaseGrant"|"leaseRevoke"|"leaseExpire"|"leaseCheckpoint"|"guarded");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Command. */
                type $Shape = {
                  put?: lol.kvs.v1.Put.$Shape|null;
                  deleteRange?: lol.kvs.v1.DeleteRange.$Shape|null;
                  txn?: lol.kvs.v1.Txn.$Shape|null;
                  compact?: lol.kvs.v1.Compact.$Shape|null;
                  setRetention?: lol.kvs.v1.SetRetention.$Shape|null;
                  leaseGrant?: lol.kvs.v1.LeaseGrant.$Shape|null;
                  leaseRevoke?: lol.kvs.v1.LeaseRevoke.$Shape|null;
                  leaseExpire?: lol.kvs.v1.LeaseExpire.$Shape|null;
                  leaseCheckpoint?: lol.kvs.v1.LeaseCheckpoint.$Shape|null;
                  guarded?: lol.kvs.v1.Guarded.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "put"; put: lol.kvs.v1.Put.$Shape; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "deleteRange"; put?: null; deleteRange: lol.kvs.v1.DeleteRange.$Shape; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "txn"; put?: null; deleteRange?: null; txn: lol.kvs.v1.Txn.$Shape; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "compact"; put?: null; deleteRange?: null; txn?: null; compact: lol.kvs.v1.Compact.$Shape; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "setRetention"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention: lol.kvs.v1.SetRetention.$Shape; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "leaseGrant"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant: lol.kvs.v1.LeaseGrant.$Shape; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "leaseRevoke"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke: lol.kvs.v1.LeaseRevoke.$Shape; leaseExpire?: null; leaseCheckpoint?: null; guarded?: null }|{ body?: "leaseExpire"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire: lol.kvs.v1.LeaseExpire.$Shape; leaseCheckpoint?: null; guarded?: null }|{ body?: "leaseCheckpoint"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint: lol.kvs.v1.LeaseCheckpoint.$Shape; guarded?: null }|{ body?: "guarded"; put?: null; deleteRange?: null; txn?: null; compact?: null; setRetention?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; leaseCheckpoint?: null; guarded: lol.kvs.v1.Guarded.$Shape })
                );
            }

            /**
             * Properties of a Query.
             * @deprecated Use lol.kvs.v1.Query.$Properties instead.
             */
            interface IQuery extends lol.kvs.v1.Query.$Properties {
            }

            /** Served from a member's state, without a log entry. */
            class Query {

                /**
                 * Constructs a new Query.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Query.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Query range. */
                range?: (lol.kvs.v1.Range.$Properties|null);

                /** Without a put or a delete. */
                txn?: (lol.kvs.v1.Txn.$Properties|null);

                /** Query stats. */
                stats?: (lol.kvs.v1.Stats.$Properties|null);

                /** Query lease. */
                lease?: (lol.kvs.v1.Lease.$Properties|null);

                /** Query leases. */
                leases?: (lol.kvs.v1.Leases.$Properties|null);

                /** Query body. */
                body?: ("range"|"txn"|"stats"|"lease"|"leases");

                /**
                 * Encodes the specified Query message. Does not implicitly {@link lol.kvs.v1.Query.verify|verify} messages.
                 * @param message Query message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Query.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Query message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Query & lol.kvs.v1.Query.$Shape} Query
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Query & lol.kvs.v1.Query.$Shape;
            }

            namespace Query {

                /** Properties of a Query. */
                interface $Properties {

                    /** Query range */
                    range?: (lol.kvs.v1.Range.$Properties|null);

                    /** Without a put or a delete. */
                    txn?: (lol.kvs.v1.Txn.$Properties|null);

                    /** Query stats */
                    stats?: (lol.kvs.v1.Stats.$Properties|null);

                    /** Query lease */
                    lease?: (lol.kvs.v1.Lease.$Properties|null);

                    /** Query leases */
                    leases?: (lol.kvs.v1.Leases.$Properties|null);

                    /** Query body */
                    body?: ("range"|"txn"|"stats"|"lease"|"leases");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Query. */
                type $Shape = {
                  range?: lol.kvs.v1.Range.$Shape|null;
                  txn?: lol.kvs.v1.Txn.$Shape|null;
                  stats?: lol.kvs.v1.Stats.$Shape|null;
                  lease?: lol.kvs.v1.Lease.$Shape|null;
                  leases?: lol.kvs.v1.Leases.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; range?: null; txn?: null; stats?: null; lease?: null; leases?: null }|{ body?: "range"; range: lol.kvs.v1.Range.$Shape; txn?: null; stats?: null; lease?: null; leases?: null }|{ body?: "txn"; range?: null; txn: lol.kvs.v1.Txn.$Shape; stats?: null; lease?: null; leases?: null }|{ body?: "stats"; range?: null; txn?: null; stats: lol.kvs.v1.Stats.$Shape; lease?: null; leases?: null }|{ body?: "lease"; range?: null; txn?: null; stats?: null; lease: lol.kvs.v1.Lease.$Shape; leases?: null }|{ body?: "leases"; range?: null; txn?: null; stats?: null; lease?: null; leases: lol.kvs.v1.Leases.$Shape })
                );
            }

            /**
             * Properties of a Response.
             * @deprecated Use lol.kvs.v1.Response.$Properties instead.
             */
            interface IResponse extends lol.kvs.v1.Response.$Properties {
            }

            /** Represents a Response. */
            class Response {

                /**
                 * Constructs a new Response.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Response.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * The store's revision at the time of the response. It starts at 1, and each transaction that changes something
                 * increments it.
                 */
                revision: number;

                /** Nothing was changed. */
                failure?: (lol.kvs.v1.Failure.$Properties|null);

                /** Response put. */
                put?: (lol.kvs.v1.PutResult.$Properties|null);

                /** Response deleteRange. */
                deleteRange?: (lol.kvs.v1.DeleteRangeResult.$Properties|null);

                /** Response range. */
                range?: (lol.kvs.v1.RangeResult.$Properties|null);

                /** Response txn. */
                txn?: (lol.kvs.v1.TxnResult.$Properties|null);

                /** Response compact. */
                compact?: (lol.kvs.v1.CompactResult.$Properties|null);

                /** Response setRetention. */
                setRetention?: (lol.kvs.v1.SetRetentionResult.$Properties|null);

                /** Response stats. */
                stats?: (lol.kvs.v1.StatsResult.$Properties|null);

                /** Response leaseGrant. */
                leaseGrant?: (lol.kvs.v1.LeaseGrantResult.$Properties|null);

                /** Response leaseRevoke. */
                leaseRevoke?: (lol.kvs.v1.LeaseRevokeResult.$Properties|null);

                /** Response leaseExpire. */
                leaseExpire?: (lol.kvs.v1.LeaseExpireResult.$Properties|null);

                /** Response lease. */
                lease?: (lol.kvs.v1.LeaseResult.$Properties|null);

                /** Response leases. */
                leases?: (lol.kvs.v1.LeasesResult.$Properties|null);

                /** Response leaseCheckpoint. */
                leaseCheckpoint?: (lol.kvs.v1.LeaseCheckpointResult.$Properties|null);

                /** Response body. */
                body?: ("failure"|"put"|"deleteRange"|"range"|"txn"|"compact"|"setRetention"|"stats"|"leaseGrant"|"leaseRevoke"|"leaseExpire"|"lease"|"leases"|"leaseCheckpoint");

                /**
                 * Encodes the specified Response message. Does not implicitly {@link lol.kvs.v1.Response.verify|verify} messages.
                 * @param message Response message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Response.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Response message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Response & lol.kvs.v1.Response.$Shape} Response
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Response & lol.kvs.v1.Response.$Shape;
            }

            namespace Response {

                /** Properties of a Response. */
                interface $Properties {

                    /**
                     * The store's revision at the time of the response. It starts at 1, and each transaction that changes something
                     * increments it.
                     */
                    revision?: (number|null);

                    /** Nothing was changed. */
                    failure?: (lol.kvs.v1.Failure.$Properties|null);

                    /** Response put */
                    put?: (lol.kvs.v1.PutResult.$Properties|null);

                    /** Response deleteRange */
                    deleteRange?: (lol.kvs.v1.DeleteRangeResult.$Properties|null);

                    /** Response range */
                    range?: (lol.kvs.v1.RangeResult.$Properties|null);

                    /** Response txn */
                    txn?: (lol.kvs.v1.TxnResult.$Properties|null);

                    /** Response compact */
                    compact?: (lol.kvs.v1.CompactResult.$Properties|null);

                    /** Response setRetention */
                    setRetention?: (lol.kvs.v1.SetRetentionResult.$Properties|null);

                    /** Response stats */
                    stats?: (lol.kvs.v1.StatsResult.$Properties|null);

                    /** Response leaseGrant */
                    leaseGrant?: (lol.kvs.v1.LeaseGrantResult.$Properties|null);

                    /** Response leaseRevoke */
                    leaseRevoke?: (lol.kvs.v1.LeaseRevokeResult.$Properties|null);

                    /** Response leaseExpire */
                    leaseExpire?: (lol.kvs.v1.LeaseExpireResult.$Properties|null);

                    /** Response lease */
                    lease?: (lol.kvs.v1.LeaseResult.$Properties|null);

                    /** Response leases */
                    leases?: (lol.kvs.v1.LeasesResult.$Properties|null);

                    /** Response leaseCheckpoint */
                    leaseCheckpoint?: (lol.kvs.v1.LeaseCheckpointResult.$Properties|null);

                    /** Response body */
                    body?: ("failure"|"put"|"deleteRange"|"range"|"txn"|"compact"|"setRetention"|"stats"|"leaseGrant"|"leaseRevoke"|"leaseExpire"|"lease"|"leases"|"leaseCheckpoint");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Response. */
                type $Shape = {
                  revision?: number|null;
                  failure?: lol.kvs.v1.Failure.$Shape|null;
                  put?: lol.kvs.v1.PutResult.$Shape|null;
                  deleteRange?: lol.kvs.v1.DeleteRangeResult.$Shape|null;
                  range?: lol.kvs.v1.RangeResult.$Shape|null;
                  txn?: lol.kvs.v1.TxnResult.$Shape|null;
                  compact?: lol.kvs.v1.CompactResult.$Shape|null;
                  setRetention?: lol.kvs.v1.SetRetentionResult.$Shape|null;
                  stats?: lol.kvs.v1.StatsResult.$Shape|null;
                  leaseGrant?: lol.kvs.v1.LeaseGrantResult.$Shape|null;
                  leaseRevoke?: lol.kvs.v1.LeaseRevokeResult.$Shape|null;
                  leaseExpire?: lol.kvs.v1.LeaseExpireResult.$Shape|null;
                  lease?: lol.kvs.v1.LeaseResult.$Shape|null;
                  leases?: lol.kvs.v1.LeasesResult.$Shape|null;
                  leaseCheckpoint?: lol.kvs.v1.LeaseCheckpointResult.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "failure"; failure: lol.kvs.v1.Failure.$Shape; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "put"; failure?: null; put: lol.kvs.v1.PutResult.$Shape; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "deleteRange"; failure?: null; put?: null; deleteRange: lol.kvs.v1.DeleteRangeResult.$Shape; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "range"; failure?: null; put?: null; deleteRange?: null; range: lol.kvs.v1.RangeResult.$Shape; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "txn"; failure?: null; put?: null; deleteRange?: null; range?: null; txn: lol.kvs.v1.TxnResult.$Shape; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "compact"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact: lol.kvs.v1.CompactResult.$Shape; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "setRetention"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention: lol.kvs.v1.SetRetentionResult.$Shape; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "stats"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats: lol.kvs.v1.StatsResult.$Shape; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "leaseGrant"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant: lol.kvs.v1.LeaseGrantResult.$Shape; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "leaseRevoke"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke: lol.kvs.v1.LeaseRevokeResult.$Shape; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "leaseExpire"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire: lol.kvs.v1.LeaseExpireResult.$Shape; lease?: null; leases?: null; leaseCheckpoint?: null }|{ body?: "lease"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease: lol.kvs.v1.LeaseResult.$Shape; leases?: null; leaseCheckpoint?: null }|{ body?: "leases"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases: lol.kvs.v1.LeasesResult.$Shape; leaseCheckpoint?: null }|{ body?: "leaseCheckpoint"; failure?: null; put?: null; deleteRange?: null; range?: null; txn?: null; compact?: null; setRetention?: null; stats?: null; leaseGrant?: null; leaseRevoke?: null; leaseExpire?: null; lease?: null; leases?: null; leaseCheckpoint: lol.kvs.v1.LeaseCheckpointResult.$Shape })
                );
            }

            /**
             * Properties of a KeyValue.
             * @deprecated Use lol.kvs.v1.KeyValue.$Properties instead.
             */
            interface IKeyValue extends lol.kvs.v1.KeyValue.$Properties {
            }

            /** Represents a KeyValue. */
            class KeyValue {

                /**
                 * Constructs a new KeyValue.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.KeyValue.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** KeyValue key. */
                key: Uint8Array;

                /** Revision of the change that created the key (again, if it was deleted before). */
                createRevision: number;

                /** Revision of the last change. */
                modRevision: number;

                /** Changes since the key was created, that one included: at least 1. */
                version: number;

                /** KeyValue value. */
                value: Uint8Array;

                /** 0: none. */
                lease: number;

                /**
                 * Encodes the specified KeyValue message. Does not implicitly {@link lol.kvs.v1.KeyValue.verify|verify} messages.
                 * @param message KeyValue message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.KeyValue.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a KeyValue message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.KeyValue & lol.kvs.v1.KeyValue.$Shape} KeyValue
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.KeyValue & lol.kvs.v1.KeyValue.$Shape;
            }

            namespace KeyValue {

                /** Properties of a KeyValue. */
                interface $Properties {

                    /** KeyValue key */
                    key?: (Uint8Array|null);

                    /** Revision of the change that created the key (again, if it was deleted before). */
                    createRevision?: (number|null);

                    /** Revision of the last change. */
                    modRevision?: (number|null);

                    /** Changes since the key was created, that one included: at least 1. */
                    version?: (number|null);

                    /** KeyValue value */
                    value?: (Uint8Array|null);

                    /** 0: none. */
                    lease?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a KeyValue. */
                type $Shape = lol.kvs.v1.KeyValue.$Properties;
            }

            /**
             * Properties of a Guarded.
             * @deprecated Use lol.kvs.v1.Guarded.$Properties instead.
             */
            interface IGuarded extends lol.kvs.v1.Guarded.$Properties {
            }

            /**
             * A write with a fencing token. It is applied only if the token is at least the newest one seen under `name`, and
             * the token then becomes the newest. The response is that of the inner write.
             */
            class Guarded {

                /**
                 * Constructs a new Guarded.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Guarded.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** 1 to 256 bytes. */
                name: string;

                /** At least 1. */
                token: number;

                /** Guarded put. */
                put?: (lol.kvs.v1.Put.$Properties|null);

                /** Guarded deleteRange. */
                deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                /** Guarded txn. */
                txn?: (lol.kvs.v1.Txn.$Properties|null);

                /** Guarded change. */
                change?: ("put"|"deleteRange"|"txn");

                /**
                 * Encodes the specified Guarded message. Does not implicitly {@link lol.kvs.v1.Guarded.verify|verify} messages.
                 * @param message Guarded message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Guarded.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Guarded message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Guarded & lol.kvs.v1.Guarded.$Shape} Guarded
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Guarded & lol.kvs.v1.Guarded.$Shape;
            }

            namespace Guarded {

                /** Properties of a Guarded. */
                interface $Properties {

                    /** 1 to 256 bytes. */
                    name?: (string|null);

                    /** At least 1. */
                    token?: (number|null);

                    /** Guarded put */
                    put?: (lol.kvs.v1.Put.$Properties|null);

                    /** Guarded deleteRange */
                    deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                    /** Guarded txn */
                    txn?: (lol.kvs.v1.Txn.$Properties|null);

                    /** Guarded change */
                    change?: ("put"|"deleteRange"|"txn");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Guarded. */
                type $Shape = {
                  name?: string|null;
                  token?: number|null;
                  put?: lol.kvs.v1.Put.$Shape|null;
                  deleteRange?: lol.kvs.v1.DeleteRange.$Shape|null;
                  txn?: lol.kvs.v1.Txn.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ change?: undefined; put?: null; deleteRange?: null; txn?: null }|{ change?: "put"; put: lol.kvs.v1.Put.$Shape; deleteRange?: null; txn?: null }|{ change?: "deleteRange"; put?: null; deleteRange: lol.kvs.v1.DeleteRange.$Shape; txn?: null }|{ change?: "txn"; put?: null; deleteRange?: null; txn: lol.kvs.v1.Txn.$Shape })
                );
            }

            /**
             * Properties of a Put.
             * @deprecated Use lol.kvs.v1.Put.$Properties instead.
             */
            interface IPut extends lol.kvs.v1.Put.$Properties {
            }

            /** Represents a Put. */
            class Put {

                /**
                 * Constructs a new Put.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Put.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** 1 byte to 64 KiB. */
                key: Uint8Array;

                /** Put value. */
                value: Uint8Array;

                /** Return the previous key-value pair. */
                prevKv: boolean;

                /** The key is deleted when this lease ends. 0: detach the key from any lease. */
                lease: number;

                /** Keep the current value. The key must exist, and `value` must be empty. */
                keepValue: boolean;

                /** Keep the current lease. The key must exist, and `lease` must be 0. */
                keepLease: boolean;

                /**
                 * Encodes the specified Put message. Does not implicitly {@link lol.kvs.v1.Put.verify|verify} messages.
                 * @param message Put message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Put.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Put message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Put & lol.kvs.v1.Put.$Shape} Put
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Put & lol.kvs.v1.Put.$Shape;
            }

            namespace Put {

                /** Properties of a Put. */
                interface $Properties {

                    /** 1 byte to 64 KiB. */
                    key?: (Uint8Array|null);

                    /** Put value */
                    value?: (Uint8Array|null);

                    /** Return the previous key-value pair. */
                    prevKv?: (boolean|null);

                    /** The key is deleted when this lease ends. 0: detach the key from any lease. */
                    lease?: (number|null);

                    /** Keep the current value. The key must exist, and `value` must be empty. */
                    keepValue?: (boolean|null);

                    /** Keep the current lease. The key must exist, and `lease` must be 0. */
                    keepLease?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Put. */
                type $Shape = lol.kvs.v1.Put.$Properties;
            }

            /**
             * Properties of a PutResult.
             * @deprecated Use lol.kvs.v1.PutResult.$Properties instead.
             */
            interface IPutResult extends lol.kvs.v1.PutResult.$Properties {
            }

            /** Represents a PutResult. */
            class PutResult {

                /**
                 * Constructs a new PutResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.PutResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Set if it was requested and the key existed. */
                prevKv?: (lol.kvs.v1.KeyValue.$Properties|null);

                /**
                 * Encodes the specified PutResult message. Does not implicitly {@link lol.kvs.v1.PutResult.verify|verify} messages.
                 * @param message PutResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.PutResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PutResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.PutResult & lol.kvs.v1.PutResult.$Shape} PutResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.PutResult & lol.kvs.v1.PutResult.$Shape;
            }

            namespace PutResult {

                /** Properties of a PutResult. */
                interface $Properties {

                    /** Set if it was requested and the key existed. */
                    prevKv?: (lol.kvs.v1.KeyValue.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PutResult. */
                type $Shape = lol.kvs.v1.PutResult.$Properties;
            }

            /**
             * Properties of a DeleteRange.
             * @deprecated Use lol.kvs.v1.DeleteRange.$Properties instead.
             */
            interface IDeleteRange extends lol.kvs.v1.DeleteRange.$Properties {
            }

            /** Represents a DeleteRange. */
            class DeleteRange {

                /**
                 * Constructs a new DeleteRange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.DeleteRange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteRange key. */
                key: Uint8Array;

                /** DeleteRange rangeEnd. */
                rangeEnd: Uint8Array;

                /** Return the deleted key-value pairs. */
                prevKv: boolean;

                /** Lifts the limit of 32,768 keys. */
                unbounded: boolean;

                /**
                 * Encodes the specified DeleteRange message. Does not implicitly {@link lol.kvs.v1.DeleteRange.verify|verify} messages.
                 * @param message DeleteRange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.DeleteRange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteRange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.DeleteRange & lol.kvs.v1.DeleteRange.$Shape} DeleteRange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.DeleteRange & lol.kvs.v1.DeleteRange.$Shape;
            }

            namespace DeleteRange {

                /** Properties of a DeleteRange. */
                interface $Properties {

                    /** DeleteRange key */
                    key?: (Uint8Array|null);

                    /** DeleteRange rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** Return the deleted key-value pairs. */
                    prevKv?: (boolean|null);

                    /** Lifts the limit of 32,768 keys. */
                    unbounded?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteRange. */
                type $Shape = lol.kvs.v1.DeleteRange.$Properties;
            }

            /**
             * Properties of a DeleteRangeResult.
             * @deprecated Use lol.kvs.v1.DeleteRangeResult.$Properties instead.
             */
            interface IDeleteRangeResult extends lol.kvs.v1.DeleteRangeResult.$Properties {
            }

            /** Represents a DeleteRangeResult. */
            class DeleteRangeResult {

                /**
                 * Constructs a new DeleteRangeResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.DeleteRangeResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteRangeResult deleted. */
                deleted: number;

                /** In the order of keys. */
                prevKvs: lol.kvs.v1.KeyValue.$Properties[];

                /**
                 * Encodes the specified DeleteRangeResult message. Does not implicitly {@link lol.kvs.v1.DeleteRangeResult.verify|verify} messages.
                 * @param message DeleteRangeResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.DeleteRangeResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteRangeResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.DeleteRangeResult & lol.kvs.v1.DeleteRangeResult.$Shape} DeleteRangeResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.DeleteRangeResult & lol.kvs.v1.DeleteRangeResult.$Shape;
            }

            namespace DeleteRangeResult {

                /** Properties of a DeleteRangeResult. */
                interface $Properties {

                    /** DeleteRangeResult deleted */
                    deleted?: (number|null);

                    /** In the order of keys. */
                    prevKvs?: (lol.kvs.v1.KeyValue.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteRangeResult. */
                type $Shape = lol.kvs.v1.DeleteRangeResult.$Properties;
            }

            /**
             * Properties of a Range.
             * @deprecated Use lol.kvs.v1.Range.$Properties instead.
             */
            interface IRange extends lol.kvs.v1.Range.$Properties {
            }

            /** Represents a Range. */
            class Range {

                /**
                 * Constructs a new Range.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Range.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Range key. */
                key: Uint8Array;

                /** Range rangeEnd. */
                rangeEnd: Uint8Array;

                /** The maximum number of keys to return; 0: as many as fit in a response. */
                limit: number;

                /** The revision to read; 0: the current one. */
                revision: number;

                /** Without the values. */
                keysOnly: boolean;

                /** Without keys and values. */
                countOnly: boolean;

                /**
                 * Queries only. Replaces `revision` with a revision of the shard that owns the keys, to continue at the revision
                 * of an earlier page.
                 */
                shardRevision: number;

                /**
                 * Encodes the specified Range message. Does not implicitly {@link lol.kvs.v1.Range.verify|verify} messages.
                 * @param message Range message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Range.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Range message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Range & lol.kvs.v1.Range.$Shape} Range
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Range & lol.kvs.v1.Range.$Shape;
            }

            namespace Range {

                /** Properties of a Range. */
                interface $Properties {

                    /** Range key */
                    key?: (Uint8Array|null);

                    /** Range rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** The maximum number of keys to return; 0: as many as fit in a response. */
                    limit?: (number|null);

                    /** The revision to read; 0: the current one. */
                    revision?: (number|null);

                    /** Without the values. */
                    keysOnly?: (boolean|null);

                    /** Without keys and values. */
                    countOnly?: (boolean|null);

                    /**
                     * Queries only. Replaces `revision` with a revision of the shard that owns the keys, to continue at the revision
                     * of an earlier page.
                     */
                    shardRevision?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Range. */
                type $Shape = lol.kvs.v1.Range.$Properties;
            }

            /**
             * Properties of a RangeResult.
             * @deprecated Use lol.kvs.v1.RangeResult.$Properties instead.
             */
            interface IRangeResult extends lol.kvs.v1.RangeResult.$Properties {
            }

            /** Represents a RangeResult. */
            class RangeResult {

                /**
                 * Constructs a new RangeResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.RangeResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** In key order. Fewer than `limit` if more would not fit in a response. */
                kvs: lol.kvs.v1.KeyValue.$Properties[];

                /** The range has more keys. Continue after the last one, at the same revision. */
                more: boolean;

                /** Keys in the range, whatever the limit. */
                count: number;

                /**
                 * Encodes the specified RangeResult message. Does not implicitly {@link lol.kvs.v1.RangeResult.verify|verify} messages.
                 * @param message RangeResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.RangeResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RangeResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.RangeResult & lol.kvs.v1.RangeResult.$Shape} RangeResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.RangeResult & lol.kvs.v1.RangeResult.$Shape;
            }

            namespace RangeResult {

                /** Properties of a RangeResult. */
                interface $Properties {

                    /** In key order. Fewer than `limit` if more would not fit in a response. */
                    kvs?: (lol.kvs.v1.KeyValue.$Properties[]|null);

                    /** The range has more keys. Continue after the last one, at the same revision. */
                    more?: (boolean|null);

                    /** Keys in the range, whatever the limit. */
                    count?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RangeResult. */
                type $Shape = lol.kvs.v1.RangeResult.$Properties;
            }

            /** Relation enum. */
            enum Relation {

                /** RELATION_UNSPECIFIED value */
                RELATION_UNSPECIFIED = 0,

                /** RELATION_EQUAL value */
                RELATION_EQUAL = 1,

                /** RELATION_NOT_EQUAL value */
                RELATION_NOT_EQUAL = 2,

                /** RELATION_LESS value */
                RELATION_LESS = 3,

                /** RELATION_GREATER value */
                RELATION_GREATER = 4
            }

            /**
             * Properties of a Compare.
             * @deprecated Use lol.kvs.v1.Compare.$Properties instead.
             */
            interface ICompare extends lol.kvs.v1.Compare.$Properties {
            }

            /**
             * True if `field relation operand` holds for every key in the range. An empty range is compared as one key with
             * empty fields. Comparing the value of a missing key is always false.
             */
            class Compare {

                /**
                 * Constructs a new Compare.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Compare.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Compare key. */
                key: Uint8Array;

                /** Compare rangeEnd. */
                rangeEnd: Uint8Array;

                /** Compare relation. */
                relation: lol.kvs.v1.Relation;

                /** 0: the key does not exist. */
                version?: (number|null);

                /** Compare createRevision. */
                createRevision?: (number|null);

                /** Compare modRevision. */
                modRevision?: (number|null);

                /** Ordered as bytes. */
                value?: (Uint8Array|null);

                /** Compare lease. */
                lease?: (number|null);

                /** Compare target. */
                target?: ("version"|"createRevision"|"modRevision"|"value"|"lease");

                /**
                 * Encodes the specified Compare message. Does not implicitly {@link lol.kvs.v1.Compare.verify|verify} messages.
                 * @param message Compare message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Compare.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Compare message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Compare & lol.kvs.v1.Compare.$Shape} Compare
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Compare & lol.kvs.v1.Compare.$Shape;
            }

            namespace Compare {

                /** Properties of a Compare. */
                interface $Properties {

                    /** Compare key */
                    key?: (Uint8Array|null);

                    /** Compare rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** Compare relation */
                    relation?: (lol.kvs.v1.Relation|null);

                    /** 0: the key does not exist. */
                    version?: (number|null);

                    /** Compare createRevision */
                    createRevision?: (number|null);

                    /** Compare modRevision */
                    modRevision?: (number|null);

                    /** Ordered as bytes. */
                    value?: (Uint8Array|null);

                    /** Compare lease */
                    lease?: (number|null);

                    /** Compare target */
                    target?: ("version"|"createRevision"|"modRevision"|"value"|"lease");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a Compare. */
                type $Shape = {
                  key?: Uint8Array|null;
                  rangeEnd?: Uint8Array|null;
                  relation?: lol.kvs.v1.Relation|null;
                  version?: number|null;
                  createRevision?: number|null;
                  modRevision?: number|null;
                  value?: Uint8Array|null;
                  lease?: number|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ target?: undefined; version?: null; createRevision?: null; modRevision?: null; value?: null; lease?: null }|{ target?: "version"; version: number; createRevision?: null; modRevision?: null; value?: null; lease?: null }|{ target?: "createRevision"; version?: null; createRevision: number; modRevision?: null; value?: null; lease?: null }|{ target?: "modRevision"; version?: null; createRevision?: null; modRevision: number; value?: null; lease?: null }|{ target?: "value"; version?: null; createRevision?: null; modRevision?: null; value: Uint8Array; lease?: null }|{ target?: "lease"; version?: null; createRevision?: null; modRevision?: null; value?: null; lease: number })
                );
            }

            /**
             * Properties of a Txn.
             * @deprecated Use lol.kvs.v1.Txn.$Properties instead.
             */
            interface ITxn extends lol.kvs.v1.Txn.$Properties {
            }

            /**
             * Runs `success` if every comparison holds, otherwise `failure`: in order, atomically, at one revision. Comparisons,
             * including nested ones, see the state before the transaction. Reads see its earlier writes. No key may change
             * twice.
             */
            class Txn {

                /**
                 * Constructs a new Txn.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Txn.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** At most 128 of each. */
                compare: lol.kvs.v1.Compare.$Properties[];

                /** Txn success. */
                success: lol.kvs.v1.Operation.$Properties[];

                /** Txn failure. */
                failure: lol.kvs.v1.Operation.$Properties[];

                /**
                 * Encodes the specified Txn message. Does not implicitly {@link lol.kvs.v1.Txn.verify|verify} messages.
                 * @param message Txn message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Txn.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Txn message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Txn & lol.kvs.v1.Txn.$Shape} Txn
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Txn & lol.kvs.v1.Txn.$Shape;
            }

            namespace Txn {

                /** Properties of a Txn. */
                interface $Properties {

                    /** At most 128 of each. */
                    compare?: (lol.kvs.v1.Compare.$Properties[]|null);

                    /** Txn success */
                    success?: (lol.kvs.v1.Operation.$Properties[]|null);

                    /** Txn failure */
                    failure?: (lol.kvs.v1.Operation.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Txn. */
                type $Shape = {
                  compare?: lol.kvs.v1.Compare.$Shape[]|null;
                  success?: lol.kvs.v1.Operation.$Shape[]|null;
                  failure?: lol.kvs.v1.Operation.$Shape[]|null;
                  $unknowns?: Uint8Array[];
                };
            }

            /**
             * Properties of an Operation.
             * @deprecated Use lol.kvs.v1.Operation.$Properties instead.
             */
            interface IOperation extends lol.kvs.v1.Operation.$Properties {
            }

            /** Represents an Operation. */
            class Operation {

                /**
                 * Constructs a new Operation.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Operation.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Operation put. */
                put?: (lol.kvs.v1.Put.$Properties|null);

                /** Operation deleteRange. */
                deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                /** Operation range. */
                range?: (lol.kvs.v1.Range.$Properties|null);

                /** Operation txn. */
                txn?: (lol.kvs.v1.Txn.$Properties|null);

                /** Operation body. */
                body?: ("put"|"deleteRange"|"range"|"txn");

                /**
                 * Encodes the specified Operation message. Does not implicitly {@link lol.kvs.v1.Operation.verify|verify} messages.
                 * @param message Operation message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Operation.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Operation message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Operation & lol.kvs.v1.Operation.$Shape} Operation
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Operation & lol.kvs.v1.Operation.$Shape;
            }

            namespace Operation {

                /** Properties of an Operation. */
                interface $Properties {

                    /** Operation put */
                    put?: (lol.kvs.v1.Put.$Properties|null);

                    /** Operation deleteRange */
                    deleteRange?: (lol.kvs.v1.DeleteRange.$Properties|null);

                    /** Operation range */
                    range?: (lol.kvs.v1.Range.$Properties|null);

                    /** Operation txn */
                    txn?: (lol.kvs.v1.Txn.$Properties|null);

                    /** Operation body */
                    body?: ("put"|"deleteRange"|"range"|"txn");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of an Operation. */
                type $Shape = {
                  put?: lol.kvs.v1.Put.$Shape|null;
                  deleteRange?: lol.kvs.v1.DeleteRange.$Shape|null;
                  range?: lol.kvs.v1.Range.$Shape|null;
                  txn?: lol.kvs.v1.Txn.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; put?: null; deleteRange?: null; range?: null; txn?: null }|{ body?: "put"; put: lol.kvs.v1.Put.$Shape; deleteRange?: null; range?: null; txn?: null }|{ body?: "deleteRange"; put?: null; deleteRange: lol.kvs.v1.DeleteRange.$Shape; range?: null; txn?: null }|{ body?: "range"; put?: null; deleteRange?: null; range: lol.kvs.v1.Range.$Shape; txn?: null }|{ body?: "txn"; put?: null; deleteRange?: null; range?: null; txn: lol.kvs.v1.Txn.$Shape })
                );
            }

            /**
             * Properties of a TxnResult.
             * @deprecated Use lol.kvs.v1.TxnResult.$Properties instead.
             */
            interface ITxnResult extends lol.kvs.v1.TxnResult.$Properties {
            }

            /** Represents a TxnResult. */
            class TxnResult {

                /**
                 * Constructs a new TxnResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.TxnResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TxnResult succeeded. */
                succeeded: boolean;

                /** One for each operation that was done. */
                results: lol.kvs.v1.OperationResult.$Properties[];

                /**
                 * Encodes the specified TxnResult message. Does not implicitly {@link lol.kvs.v1.TxnResult.verify|verify} messages.
                 * @param message TxnResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.TxnResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TxnResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.TxnResult & lol.kvs.v1.TxnResult.$Shape} TxnResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.TxnResult & lol.kvs.v1.TxnResult.$Shape;
            }

            namespace TxnResult {

                /** Properties of a TxnResult. */
                interface $Properties {

                    /** TxnResult succeeded */
                    succeeded?: (boolean|null);

                    /** One for each operation that was done. */
                    results?: (lol.kvs.v1.OperationResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TxnResult. */
                type $Shape = {
                  succeeded?: boolean|null;
                  results?: lol.kvs.v1.OperationResult.$Shape[]|null;
                  $unknowns?: Uint8Array[];
                };
            }

            /**
             * Properties of an OperationResult.
             * @deprecated Use lol.kvs.v1.OperationResult.$Properties instead.
             */
            interface IOperationResult extends lol.kvs.v1.OperationResult.$Properties {
            }

            /** Represents an OperationResult. */
            class OperationResult {

                /**
                 * Constructs a new OperationResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.OperationResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** OperationResult put. */
                put?: (lol.kvs.v1.PutResult.$Properties|null);

                /** OperationResult deleteRange. */
                deleteRange?: (lol.kvs.v1.DeleteRangeResult.$Properties|null);

                /** OperationResult range. */
                range?: (lol.kvs.v1.RangeResult.$Properties|null);

                /** OperationResult txn. */
                txn?: (lol.kvs.v1.TxnResult.$Properties|null);

                /** OperationResult body. */
                body?: ("put"|"deleteRange"|"range"|"txn");

                /**
                 * Encodes the specified OperationResult message. Does not implicitly {@link lol.kvs.v1.OperationResult.verify|verify} messages.
                 * @param message OperationResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.OperationResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an OperationResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.OperationResult & lol.kvs.v1.OperationResult.$Shape} OperationResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.OperationResult & lol.kvs.v1.OperationResult.$Shape;
            }

            namespace OperationResult {

                /** Properties of an OperationResult. */
                interface $Properties {

                    /** OperationResult put */
                    put?: (lol.kvs.v1.PutResult.$Properties|null);

                    /** OperationResult deleteRange */
                    deleteRange?: (lol.kvs.v1.DeleteRangeResult.$Properties|null);

                    /** OperationResult range */
                    range?: (lol.kvs.v1.RangeResult.$Properties|null);

                    /** OperationResult txn */
                    txn?: (lol.kvs.v1.TxnResult.$Properties|null);

                    /** OperationResult body */
                    body?: ("put"|"deleteRange"|"range"|"txn");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of an OperationResult. */
                type $Shape = {
                  put?: lol.kvs.v1.PutResult.$Shape|null;
                  deleteRange?: lol.kvs.v1.DeleteRangeResult.$Shape|null;
                  range?: lol.kvs.v1.RangeResult.$Shape|null;
                  txn?: lol.kvs.v1.TxnResult.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ body?: undefined; put?: null; deleteRange?: null; range?: null; txn?: null }|{ body?: "put"; put: lol.kvs.v1.PutResult.$Shape; deleteRange?: null; range?: null; txn?: null }|{ body?: "deleteRange"; put?: null; deleteRange: lol.kvs.v1.DeleteRangeResult.$Shape; range?: null; txn?: null }|{ body?: "range"; put?: null; deleteRange?: null; range: lol.kvs.v1.RangeResult.$Shape; txn?: null }|{ body?: "txn"; put?: null; deleteRange?: null; range?: null; txn: lol.kvs.v1.TxnResult.$Shape })
                );
            }

            /**
             * Properties of a Compact.
             * @deprecated Use lol.kvs.v1.Compact.$Properties instead.
             */
            interface ICompact extends lol.kvs.v1.Compact.$Properties {
            }

            /** Discards the history before `revision`. Reads of earlier revisions then fail. */
            class Compact {

                /**
                 * Constructs a new Compact.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Compact.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Compact revision. */
                revision: number;

                /**
                 * Encodes the specified Compact message. Does not implicitly {@link lol.kvs.v1.Compact.verify|verify} messages.
                 * @param message Compact message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Compact.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Compact message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Compact & lol.kvs.v1.Compact.$Shape} Compact
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Compact & lol.kvs.v1.Compact.$Shape;
            }

            namespace Compact {

                /** Properties of a Compact. */
                interface $Properties {

                    /** Compact revision */
                    revision?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Compact. */
                type $Shape = lol.kvs.v1.Compact.$Properties;
            }

            /**
             * Properties of a CompactResult.
             * @deprecated Use lol.kvs.v1.CompactResult.$Properties instead.
             */
            interface ICompactResult extends lol.kvs.v1.CompactResult.$Properties {
            }

            /** Represents a CompactResult. */
            class CompactResult {

                /**
                 * Constructs a new CompactResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.CompactResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified CompactResult message. Does not implicitly {@link lol.kvs.v1.CompactResult.verify|verify} messages.
                 * @param message CompactResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.CompactResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CompactResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.CompactResult & lol.kvs.v1.CompactResult.$Shape} CompactResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.CompactResult & lol.kvs.v1.CompactResult.$Shape;
            }

            namespace CompactResult {

                /** Properties of a CompactResult. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CompactResult. */
                type $Shape = lol.kvs.v1.CompactResult.$Properties;
            }

            /**
             * Properties of a SetRetention.
             * @deprecated Use lol.kvs.v1.SetRetention.$Properties instead.
             */
            interface ISetRetention extends lol.kvs.v1.SetRetention.$Properties {
            }

            /** Limits the history. Writes compact whatever exceeds either limit. */
            class SetRetention {

                /**
                 * Constructs a new SetRetention.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.SetRetention.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The number of revisions to keep. Above 1,000,000, all members must support leases. */
                revisions: number;

                /** Approximate bytes of keys and replaced values. */
                bytes: number;

                /**
                 * Encodes the specified SetRetention message. Does not implicitly {@link lol.kvs.v1.SetRetention.verify|verify} messages.
                 * @param message SetRetention message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.SetRetention.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetRetention message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.SetRetention & lol.kvs.v1.SetRetention.$Shape} SetRetention
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.SetRetention & lol.kvs.v1.SetRetention.$Shape;
            }

            namespace SetRetention {

                /** Properties of a SetRetention. */
                interface $Properties {

                    /** The number of revisions to keep. Above 1,000,000, all members must support leases. */
                    revisions?: (number|null);

                    /** Approximate bytes of keys and replaced values. */
                    bytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetRetention. */
                type $Shape = lol.kvs.v1.SetRetention.$Properties;
            }

            /**
             * Properties of a SetRetentionResult.
             * @deprecated Use lol.kvs.v1.SetRetentionResult.$Properties instead.
             */
            interface ISetRetentionResult extends lol.kvs.v1.SetRetentionResult.$Properties {
            }

            /** Represents a SetRetentionResult. */
            class SetRetentionResult {

                /**
                 * Constructs a new SetRetentionResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.SetRetentionResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified SetRetentionResult message. Does not implicitly {@link lol.kvs.v1.SetRetentionResult.verify|verify} messages.
                 * @param message SetRetentionResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.SetRetentionResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetRetentionResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.SetRetentionResult & lol.kvs.v1.SetRetentionResult.$Shape} SetRetentionResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.SetRetentionResult & lol.kvs.v1.SetRetentionResult.$Shape;
            }

            namespace SetRetentionResult {

                /** Properties of a SetRetentionResult. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetRetentionResult. */
                type $Shape = lol.kvs.v1.SetRetentionResult.$Properties;
            }

            /**
             * Properties of a LeaseGrant.
             * @deprecated Use lol.kvs.v1.LeaseGrant.$Properties instead.
             */
            interface ILeaseGrant extends lol.kvs.v1.LeaseGrant.$Properties {
            }

            /** Creates a lease. When it ends, its keys are deleted at one revision. */
            class LeaseGrant {

                /**
                 * Constructs a new LeaseGrant.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseGrant.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Chosen by the caller: at least 1, and not in use. */
                id: number;

                /** Time to live in milliseconds. */
                ttl: number;

                /** Only for the node that serves etcd's API: the id that this API shows, in decimal. */
                alias: string;

                /**
                 * Encodes the specified LeaseGrant message. Does not implicitly {@link lol.kvs.v1.LeaseGrant.verify|verify} messages.
                 * @param message LeaseGrant message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseGrant.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseGrant message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseGrant & lol.kvs.v1.LeaseGrant.$Shape} LeaseGrant
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseGrant & lol.kvs.v1.LeaseGrant.$Shape;
            }

            namespace LeaseGrant {

                /** Properties of a LeaseGrant. */
                interface $Properties {

                    /** Chosen by the caller: at least 1, and not in use. */
                    id?: (number|null);

                    /** Time to live in milliseconds. */
                    ttl?: (number|null);

                    /** Only for the node that serves etcd's API: the id that this API shows, in decimal. */
                    alias?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseGrant. */
                type $Shape = lol.kvs.v1.LeaseGrant.$Properties;
            }

            /**
             * Properties of a LeaseGrantResult.
             * @deprecated Use lol.kvs.v1.LeaseGrantResult.$Properties instead.
             */
            interface ILeaseGrantResult extends lol.kvs.v1.LeaseGrantResult.$Properties {
            }

            /** Represents a LeaseGrantResult. */
            class LeaseGrantResult {

                /**
                 * Constructs a new LeaseGrantResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseGrantResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified LeaseGrantResult message. Does not implicitly {@link lol.kvs.v1.LeaseGrantResult.verify|verify} messages.
                 * @param message LeaseGrantResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseGrantResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseGrantResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseGrantResult & lol.kvs.v1.LeaseGrantResult.$Shape} LeaseGrantResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseGrantResult & lol.kvs.v1.LeaseGrantResult.$Shape;
            }

            namespace LeaseGrantResult {

                /** Properties of a LeaseGrantResult. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseGrantResult. */
                type $Shape = lol.kvs.v1.LeaseGrantResult.$Properties;
            }

            /**
             * Properties of a LeaseRevoke.
             * @deprecated Use lol.kvs.v1.LeaseRevoke.$Properties instead.
             */
            interface ILeaseRevoke extends lol.kvs.v1.LeaseRevoke.$Properties {
            }

            /** Ends a lease. */
            class LeaseRevoke {

                /**
                 * Constructs a new LeaseRevoke.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseRevoke.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseRevoke id. */
                id: number;

                /**
                 * Encodes the specified LeaseRevoke message. Does not implicitly {@link lol.kvs.v1.LeaseRevoke.verify|verify} messages.
                 * @param message LeaseRevoke message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseRevoke.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseRevoke message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseRevoke & lol.kvs.v1.LeaseRevoke.$Shape} LeaseRevoke
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseRevoke & lol.kvs.v1.LeaseRevoke.$Shape;
            }

            namespace LeaseRevoke {

                /** Properties of a LeaseRevoke. */
                interface $Properties {

                    /** LeaseRevoke id */
                    id?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseRevoke. */
                type $Shape = lol.kvs.v1.LeaseRevoke.$Properties;
            }

            /**
             * Properties of a LeaseRevokeResult.
             * @deprecated Use lol.kvs.v1.LeaseRevokeResult.$Properties instead.
             */
            interface ILeaseRevokeResult extends lol.kvs.v1.LeaseRevokeResult.$Properties {
            }

            /** Represents a LeaseRevokeResult. */
            class LeaseRevokeResult {

                /**
                 * Constructs a new LeaseRevokeResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseRevokeResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Keys that were attached to it. */
                deleted: number;

                /**
                 * Encodes the specified LeaseRevokeResult message. Does not implicitly {@link lol.kvs.v1.LeaseRevokeResult.verify|verify} messages.
                 * @param message LeaseRevokeResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseRevokeResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseRevokeResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseRevokeResult & lol.kvs.v1.LeaseRevokeResult.$Shape} LeaseRevokeResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseRevokeResult & lol.kvs.v1.LeaseRevokeResult.$Shape;
            }

            namespace LeaseRevokeResult {

                /** Properties of a LeaseRevokeResult. */
                interface $Properties {

                    /** Keys that were attached to it. */
                    deleted?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseRevokeResult. */
                type $Shape = lol.kvs.v1.LeaseRevokeResult.$Properties;
            }

            /**
             * Properties of a LeaseExpire.
             * @deprecated Use lol.kvs.v1.LeaseExpire.$Properties instead.
             */
            interface ILeaseExpire extends lol.kvs.v1.LeaseExpire.$Properties {
            }

            /** Written by the leader to expire leases that were not renewed in time, each at its own revision. */
            class LeaseExpire {

                /**
                 * Constructs a new LeaseExpire.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseExpire.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The leader's term. The command has no effect if its entry has another term. */
                term: number;

                /** LeaseExpire leases. */
                leases: lol.kvs.v1.LeaseExpire.Ending.$Properties[];

                /**
                 * Encodes the specified LeaseExpire message. Does not implicitly {@link lol.kvs.v1.LeaseExpire.verify|verify} messages.
                 * @param message LeaseExpire message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseExpire.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseExpire message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseExpire & lol.kvs.v1.LeaseExpire.$Shape} LeaseExpire
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseExpire & lol.kvs.v1.LeaseExpire.$Shape;
            }

            namespace LeaseExpire {

                /** Properties of a LeaseExpire. */
                interface $Properties {

                    /** The leader's term. The command has no effect if its entry has another term. */
                    term?: (number|null);

                    /** LeaseExpire leases */
                    leases?: (lol.kvs.v1.LeaseExpire.Ending.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseExpire. */
                type $Shape = lol.kvs.v1.LeaseExpire.$Properties;

                /**
                 * Properties of an Ending.
                 * @deprecated Use lol.kvs.v1.LeaseExpire.Ending.$Properties instead.
                 */
                interface IEnding extends lol.kvs.v1.LeaseExpire.Ending.$Properties {
                }

                /** Represents an Ending. */
                class Ending {

                    /**
                     * Constructs a new Ending.
                     * @param [properties] Properties to set
                     */
                    constructor(properties?: lol.kvs.v1.LeaseExpire.Ending.$Properties);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];

                    /** Ending id. */
                    id: number;

                    /** Identifies the grant, because the id may have been reused. */
                    epoch: number;

                    /**
                     * Encodes the specified Ending message. Does not implicitly {@link lol.kvs.v1.LeaseExpire.Ending.verify|verify} messages.
                     * @param message Ending message or plain object to encode
                     * @param [writer] Writer to encode to
                     * @returns Writer
                     */
                    static encode(message: lol.kvs.v1.LeaseExpire.Ending.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                    /**
                     * Decodes an Ending message from the specified reader or buffer.
                     * @param reader Reader or buffer to decode from
                     * @param [length] Message length if known beforehand
                     * @returns {lol.kvs.v1.LeaseExpire.Ending & lol.kvs.v1.LeaseExpire.Ending.$Shape} Ending
                     * @throws {Error} If the payload is not a reader or valid buffer
                     * @throws {$protobuf.util.ProtocolError} If required fields are missing
                     */
                    static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseExpire.Ending & lol.kvs.v1.LeaseExpire.Ending.$Shape;
                }

                namespace Ending {

                    /** Properties of an Ending. */
                    interface $Properties {

                        /** Ending id */
                        id?: (number|null);

                        /** Identifies the grant, because the id may have been reused. */
                        epoch?: (number|null);

                        /** Unknown fields preserved while decoding when enabled */
                        $unknowns?: Uint8Array[];
                    }

                    /** Shape of an Ending. */
                    type $Shape = lol.kvs.v1.LeaseExpire.Ending.$Properties;
                }
            }

            /**
             * Properties of a LeaseExpireResult.
             * @deprecated Use lol.kvs.v1.LeaseExpireResult.$Properties instead.
             */
            interface ILeaseExpireResult extends lol.kvs.v1.LeaseExpireResult.$Properties {
            }

            /** Represents a LeaseExpireResult. */
            class LeaseExpireResult {

                /**
                 * Constructs a new LeaseExpireResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseExpireResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseExpireResult expired. */
                expired: number;

                /**
                 * Encodes the specified LeaseExpireResult message. Does not implicitly {@link lol.kvs.v1.LeaseExpireResult.verify|verify} messages.
                 * @param message LeaseExpireResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseExpireResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseExpireResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseExpireResult & lol.kvs.v1.LeaseExpireResult.$Shape} LeaseExpireResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseExpireResult & lol.kvs.v1.LeaseExpireResult.$Shape;
            }

            namespace LeaseExpireResult {

                /** Properties of a LeaseExpireResult. */
                interface $Properties {

                    /** LeaseExpireResult expired */
                    expired?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseExpireResult. */
                type $Shape = lol.kvs.v1.LeaseExpireResult.$Properties;
            }

            /**
             * Properties of a LeaseCheckpoint.
             * @deprecated Use lol.kvs.v1.LeaseCheckpoint.$Properties instead.
             */
            interface ILeaseCheckpoint extends lol.kvs.v1.LeaseCheckpoint.$Properties {
            }

            /** The leader records the deadlines of idle leases, so that the next leader does not restart their TTL. */
            class LeaseCheckpoint {

                /**
                 * Constructs a new LeaseCheckpoint.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseCheckpoint.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The leader's term. The command has no effect if its entry has another term. */
                term: number;

                /** The lease clock: milliseconds during which a leader could accept renewals. */
                clock: number;

                /** LeaseCheckpoint leases. */
                leases: lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties[];

                /** Ids of leases that lose their checkpoints, because they are renewed. */
                cleared: number[];

                /**
                 * Encodes the specified LeaseCheckpoint message. Does not implicitly {@link lol.kvs.v1.LeaseCheckpoint.verify|verify} messages.
                 * @param message LeaseCheckpoint message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseCheckpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseCheckpoint message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseCheckpoint & lol.kvs.v1.LeaseCheckpoint.$Shape} LeaseCheckpoint
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseCheckpoint & lol.kvs.v1.LeaseCheckpoint.$Shape;
            }

            namespace LeaseCheckpoint {

                /** Properties of a LeaseCheckpoint. */
                interface $Properties {

                    /** The leader's term. The command has no effect if its entry has another term. */
                    term?: (number|null);

                    /** The lease clock: milliseconds during which a leader could accept renewals. */
                    clock?: (number|null);

                    /** LeaseCheckpoint leases */
                    leases?: (lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties[]|null);

                    /** Ids of leases that lose their checkpoints, because they are renewed. */
                    cleared?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseCheckpoint. */
                type $Shape = lol.kvs.v1.LeaseCheckpoint.$Properties;

                /**
                 * Properties of a Deadline.
                 * @deprecated Use lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties instead.
                 */
                interface IDeadline extends lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties {
                }

                /** Represents a Deadline. */
                class Deadline {

                    /**
                     * Constructs a new Deadline.
                     * @param [properties] Properties to set
                     */
                    constructor(properties?: lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];

                    /** Deadline id. */
                    id: number;

                    /** Identifies the grant, because the id may have been reused. */
                    epoch: number;

                    /** On the lease clock. */
                    deadline: number;

                    /**
                     * Encodes the specified Deadline message. Does not implicitly {@link lol.kvs.v1.LeaseCheckpoint.Deadline.verify|verify} messages.
                     * @param message Deadline message or plain object to encode
                     * @param [writer] Writer to encode to
                     * @returns Writer
                     */
                    static encode(message: lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                    /**
                     * Decodes a Deadline message from the specified reader or buffer.
                     * @param reader Reader or buffer to decode from
                     * @param [length] Message length if known beforehand
                     * @returns {lol.kvs.v1.LeaseCheckpoint.Deadline & lol.kvs.v1.LeaseCheckpoint.Deadline.$Shape} Deadline
                     * @throws {Error} If the payload is not a reader or valid buffer
                     * @throws {$protobuf.util.ProtocolError} If required fields are missing
                     */
                    static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseCheckpoint.Deadline & lol.kvs.v1.LeaseCheckpoint.Deadline.$Shape;
                }

                namespace Deadline {

                    /** Properties of a Deadline. */
                    interface $Properties {

                        /** Deadline id */
                        id?: (number|null);

                        /** Identifies the grant, because the id may have been reused. */
                        epoch?: (number|null);

                        /** On the lease clock. */
                        deadline?: (number|null);

                        /** Unknown fields preserved while decoding when enabled */
                        $unknowns?: Uint8Array[];
                    }

                    /** Shape of a Deadline. */
                    type $Shape = lol.kvs.v1.LeaseCheckpoint.Deadline.$Properties;
                }
            }

            /**
             * Properties of a LeaseCheckpointResult.
             * @deprecated Use lol.kvs.v1.LeaseCheckpointResult.$Properties instead.
             */
            interface ILeaseCheckpointResult extends lol.kvs.v1.LeaseCheckpointResult.$Properties {
            }

            /** Represents a LeaseCheckpointResult. */
            class LeaseCheckpointResult {

                /**
                 * Constructs a new LeaseCheckpointResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseCheckpointResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Encodes the specified LeaseCheckpointResult message. Does not implicitly {@link lol.kvs.v1.LeaseCheckpointResult.verify|verify} messages.
                 * @param message LeaseCheckpointResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseCheckpointResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseCheckpointResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseCheckpointResult & lol.kvs.v1.LeaseCheckpointResult.$Shape} LeaseCheckpointResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseCheckpointResult & lol.kvs.v1.LeaseCheckpointResult.$Shape;
            }

            namespace LeaseCheckpointResult {

                /** Properties of a LeaseCheckpointResult. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseCheckpointResult. */
                type $Shape = lol.kvs.v1.LeaseCheckpointResult.$Properties;
            }

            /**
             * Properties of a Part.
             * @deprecated Use lol.kvs.v1.Part.$Properties instead.
             */
            interface IPart extends lol.kvs.v1.Part.$Properties {
            }

            /**
             * A key range within one shard. The response covers only these keys, and the leases whose ids map into the range.
             * For other leases it has the id, but no TTL.
             */
            class Part {

                /**
                 * Constructs a new Part.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Part.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Part key. */
                key: Uint8Array;

                /** Part rangeEnd. */
                rangeEnd: Uint8Array;

                /**
                 * Encodes the specified Part message. Does not implicitly {@link lol.kvs.v1.Part.verify|verify} messages.
                 * @param message Part message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Part.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Part message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Part & lol.kvs.v1.Part.$Shape} Part
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Part & lol.kvs.v1.Part.$Shape;
            }

            namespace Part {

                /** Properties of a Part. */
                interface $Properties {

                    /** Part key */
                    key?: (Uint8Array|null);

                    /** Part rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Part. */
                type $Shape = lol.kvs.v1.Part.$Properties;
            }

            /**
             * Properties of a Lease.
             * @deprecated Use lol.kvs.v1.Lease.$Properties instead.
             */
            interface ILease extends lol.kvs.v1.Lease.$Properties {
            }

            /** A lease, and keys that are attached to it. */
            class Lease {

                /**
                 * Constructs a new Lease.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Lease.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Lease id. */
                id: number;

                /** The maximum number of keys to return. */
                limit: number;

                /** Only keys after this one; empty: all. */
                after: Uint8Array;

                /** Lease part. */
                part?: (lol.kvs.v1.Part.$Properties|null);

                /**
                 * Encodes the specified Lease message. Does not implicitly {@link lol.kvs.v1.Lease.verify|verify} messages.
                 * @param message Lease message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Lease.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Lease message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Lease & lol.kvs.v1.Lease.$Shape} Lease
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Lease & lol.kvs.v1.Lease.$Shape;
            }

            namespace Lease {

                /** Properties of a Lease. */
                interface $Properties {

                    /** Lease id */
                    id?: (number|null);

                    /** The maximum number of keys to return. */
                    limit?: (number|null);

                    /** Only keys after this one; empty: all. */
                    after?: (Uint8Array|null);

                    /** Lease part */
                    part?: (lol.kvs.v1.Part.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Lease. */
                type $Shape = lol.kvs.v1.Lease.$Properties;
            }

            /**
             * Properties of a LeaseResult.
             * @deprecated Use lol.kvs.v1.LeaseResult.$Properties instead.
             */
            interface ILeaseResult extends lol.kvs.v1.LeaseResult.$Properties {
            }

            /** Represents a LeaseResult. */
            class LeaseResult {

                /**
                 * Constructs a new LeaseResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Missing: there is no such lease. */
                lease?: (lol.kvs.v1.LeaseInfo.$Properties|null);

                /** In key order. Fewer than `limit` if more would not fit in a response. */
                keys: Uint8Array[];

                /** More keys follow the last one. */
                more: boolean;

                /**
                 * Encodes the specified LeaseResult message. Does not implicitly {@link lol.kvs.v1.LeaseResult.verify|verify} messages.
                 * @param message LeaseResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseResult & lol.kvs.v1.LeaseResult.$Shape} LeaseResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseResult & lol.kvs.v1.LeaseResult.$Shape;
            }

            namespace LeaseResult {

                /** Properties of a LeaseResult. */
                interface $Properties {

                    /** Missing: there is no such lease. */
                    lease?: (lol.kvs.v1.LeaseInfo.$Properties|null);

                    /** In key order. Fewer than `limit` if more would not fit in a response. */
                    keys?: (Uint8Array[]|null);

                    /** More keys follow the last one. */
                    more?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseResult. */
                type $Shape = lol.kvs.v1.LeaseResult.$Properties;
            }

            /**
             * Properties of a LeaseInfo.
             * @deprecated Use lol.kvs.v1.LeaseInfo.$Properties instead.
             */
            interface ILeaseInfo extends lol.kvs.v1.LeaseInfo.$Properties {
            }

            /** Represents a LeaseInfo. */
            class LeaseInfo {

                /**
                 * Constructs a new LeaseInfo.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseInfo.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseInfo id. */
                id: number;

                /** The granted TTL, in milliseconds. */
                ttl: number;

                /** Log index of its grant. */
                epoch: number;

                /** The number of attached keys. */
                keys: number;

                /**
                 * Encodes the specified LeaseInfo message. Does not implicitly {@link lol.kvs.v1.LeaseInfo.verify|verify} messages.
                 * @param message LeaseInfo message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseInfo.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseInfo message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseInfo & lol.kvs.v1.LeaseInfo.$Shape} LeaseInfo
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseInfo & lol.kvs.v1.LeaseInfo.$Shape;
            }

            namespace LeaseInfo {

                /** Properties of a LeaseInfo. */
                interface $Properties {

                    /** LeaseInfo id */
                    id?: (number|null);

                    /** The granted TTL, in milliseconds. */
                    ttl?: (number|null);

                    /** Log index of its grant. */
                    epoch?: (number|null);

                    /** The number of attached keys. */
                    keys?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseInfo. */
                type $Shape = lol.kvs.v1.LeaseInfo.$Properties;
            }

            /**
             * Properties of a Leases.
             * @deprecated Use lol.kvs.v1.Leases.$Properties instead.
             */
            interface ILeases extends lol.kvs.v1.Leases.$Properties {
            }

            /** Represents a Leases. */
            class Leases {

                /**
                 * Constructs a new Leases.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Leases.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Only those with a larger id. */
                after: number;

                /** 0: as many as fit in a response. */
                limit: number;

                /** Leases part. */
                part?: (lol.kvs.v1.Part.$Properties|null);

                /**
                 * Encodes the specified Leases message. Does not implicitly {@link lol.kvs.v1.Leases.verify|verify} messages.
                 * @param message Leases message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Leases.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Leases message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Leases & lol.kvs.v1.Leases.$Shape} Leases
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Leases & lol.kvs.v1.Leases.$Shape;
            }

            namespace Leases {

                /** Properties of a Leases. */
                interface $Properties {

                    /** Only those with a larger id. */
                    after?: (number|null);

                    /** 0: as many as fit in a response. */
                    limit?: (number|null);

                    /** Leases part */
                    part?: (lol.kvs.v1.Part.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Leases. */
                type $Shape = lol.kvs.v1.Leases.$Properties;
            }

            /**
             * Properties of a LeasesResult.
             * @deprecated Use lol.kvs.v1.LeasesResult.$Properties instead.
             */
            interface ILeasesResult extends lol.kvs.v1.LeasesResult.$Properties {
            }

            /** Represents a LeasesResult. */
            class LeasesResult {

                /**
                 * Constructs a new LeasesResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeasesResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** In the order of ids. */
                leases: lol.kvs.v1.LeaseInfo.$Properties[];

                /** LeasesResult more. */
                more: boolean;

                /**
                 * Encodes the specified LeasesResult message. Does not implicitly {@link lol.kvs.v1.LeasesResult.verify|verify} messages.
                 * @param message LeasesResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeasesResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeasesResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeasesResult & lol.kvs.v1.LeasesResult.$Shape} LeasesResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeasesResult & lol.kvs.v1.LeasesResult.$Shape;
            }

            namespace LeasesResult {

                /** Properties of a LeasesResult. */
                interface $Properties {

                    /** In the order of ids. */
                    leases?: (lol.kvs.v1.LeaseInfo.$Properties[]|null);

                    /** LeasesResult more */
                    more?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeasesResult. */
                type $Shape = lol.kvs.v1.LeasesResult.$Properties;
            }

            /**
             * Properties of a Stats.
             * @deprecated Use lol.kvs.v1.Stats.$Properties instead.
             */
            interface IStats extends lol.kvs.v1.Stats.$Properties {
            }

            /** Represents a Stats. */
            class Stats {

                /**
                 * Constructs a new Stats.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Stats.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Stats part. */
                part?: (lol.kvs.v1.Part.$Properties|null);

                /**
                 * Encodes the specified Stats message. Does not implicitly {@link lol.kvs.v1.Stats.verify|verify} messages.
                 * @param message Stats message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Stats.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Stats message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Stats & lol.kvs.v1.Stats.$Shape} Stats
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Stats & lol.kvs.v1.Stats.$Shape;
            }

            namespace Stats {

                /** Properties of a Stats. */
                interface $Properties {

                    /** Stats part */
                    part?: (lol.kvs.v1.Part.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Stats. */
                type $Shape = lol.kvs.v1.Stats.$Properties;
            }

            /**
             * Properties of a StatsResult.
             * @deprecated Use lol.kvs.v1.StatsResult.$Properties instead.
             */
            interface IStatsResult extends lol.kvs.v1.StatsResult.$Properties {
            }

            /** Represents a StatsResult. */
            class StatsResult {

                /**
                 * Constructs a new StatsResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.StatsResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Reads of earlier revisions fail. */
                compactRevision: number;

                /** StatsResult keys. */
                keys: number;

                /** Total size of keys and values. */
                bytes: number;

                /** The number of changes in the history. */
                historyChanges: number;

                /** StatsResult historyBytes. */
                historyBytes: number;

                /** StatsResult retentionRevisions. */
                retentionRevisions: number;

                /** StatsResult retentionBytes. */
                retentionBytes: number;

                /** StatsResult leases. */
                leases: number;

                /**
                 * Encodes the specified StatsResult message. Does not implicitly {@link lol.kvs.v1.StatsResult.verify|verify} messages.
                 * @param message StatsResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.StatsResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a StatsResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.StatsResult & lol.kvs.v1.StatsResult.$Shape} StatsResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.StatsResult & lol.kvs.v1.StatsResult.$Shape;
            }

            namespace StatsResult {

                /** Properties of a StatsResult. */
                interface $Properties {

                    /** Reads of earlier revisions fail. */
                    compactRevision?: (number|null);

                    /** StatsResult keys */
                    keys?: (number|null);

                    /** Total size of keys and values. */
                    bytes?: (number|null);

                    /** The number of changes in the history. */
                    historyChanges?: (number|null);

                    /** StatsResult historyBytes */
                    historyBytes?: (number|null);

                    /** StatsResult retentionRevisions */
                    retentionRevisions?: (number|null);

                    /** StatsResult retentionBytes */
                    retentionBytes?: (number|null);

                    /** StatsResult leases */
                    leases?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a StatsResult. */
                type $Shape = lol.kvs.v1.StatsResult.$Properties;
            }

            /** FailureCode enum. */
            enum FailureCode {

                /** FAILURE_CODE_UNSPECIFIED value */
                FAILURE_CODE_UNSPECIFIED = 0,

                /** The request breaks a documented rule. */
                FAILURE_CODE_INVALID = 1,

                /** The revision is compacted. */
                FAILURE_CODE_COMPACTED = 2,

                /** The store has not reached the revision yet. */
                FAILURE_CODE_FUTURE_REVISION = 3,

                /** It would change or compare more keys than a transaction may. */
                FAILURE_CODE_TOO_MANY_KEYS = 4,

                /** The response would exceed the size limit. */
                FAILURE_CODE_RESPONSE_TOO_LARGE = 5,

                /** The guard has seen a newer token. */
                FAILURE_CODE_STALE_TOKEN = 6,

                /** The limit on guard names is reached. */
                FAILURE_CODE_TOO_MANY_GUARDS = 7,

                /** There is no such lease, or not any more. */
                FAILURE_CODE_LEASE_NOT_FOUND = 8,

                /** There is a lease with this id. */
                FAILURE_CODE_LEASE_EXISTS = 9,

                /** A key that should keep its value or its lease does not exist. */
                FAILURE_CODE_KEY_NOT_FOUND = 10,

                /** Keys have moved into or out of the shard since the revision. */
                FAILURE_CODE_MOVED = 11
            }

            /**
             * Properties of a Failure.
             * @deprecated Use lol.kvs.v1.Failure.$Properties instead.
             */
            interface IFailure extends lol.kvs.v1.Failure.$Properties {
            }

            /** Represents a Failure. */
            class Failure {

                /**
                 * Constructs a new Failure.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.Failure.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Failure code. */
                code: lol.kvs.v1.FailureCode;

                /** Human-readable. */
                message: string;

                /** With STALE_TOKEN: the rejected token and the newest one. Otherwise 0. */
                token: number;

                /** Failure newestToken. */
                newestToken: number;

                /**
                 * Encodes the specified Failure message. Does not implicitly {@link lol.kvs.v1.Failure.verify|verify} messages.
                 * @param message Failure message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.Failure.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Failure message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.Failure & lol.kvs.v1.Failure.$Shape} Failure
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.Failure & lol.kvs.v1.Failure.$Shape;
            }

            namespace Failure {

                /** Properties of a Failure. */
                interface $Properties {

                    /** Failure code */
                    code?: (lol.kvs.v1.FailureCode|null);

                    /** Human-readable. */
                    message?: (string|null);

                    /** With STALE_TOKEN: the rejected token and the newest one. Otherwise 0. */
                    token?: (number|null);

                    /** Failure newestToken */
                    newestToken?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Failure. */
                type $Shape = lol.kvs.v1.Failure.$Properties;
            }

            /**
             * Properties of a KeepAliveRequest.
             * @deprecated Use lol.kvs.v1.KeepAliveRequest.$Properties instead.
             */
            interface IKeepAliveRequest extends lol.kvs.v1.KeepAliveRequest.$Properties {
            }

            /** Represents a KeepAliveRequest. */
            class KeepAliveRequest {

                /**
                 * Constructs a new KeepAliveRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.KeepAliveRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The Raft group; empty: the default group. */
                group: string;

                /** 1 to 1,024 ids. */
                leases: number[];

                /**
                 * Encodes the specified KeepAliveRequest message. Does not implicitly {@link lol.kvs.v1.KeepAliveRequest.verify|verify} messages.
                 * @param message KeepAliveRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.KeepAliveRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a KeepAliveRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.KeepAliveRequest & lol.kvs.v1.KeepAliveRequest.$Shape} KeepAliveRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.KeepAliveRequest & lol.kvs.v1.KeepAliveRequest.$Shape;
            }

            namespace KeepAliveRequest {

                /** Properties of a KeepAliveRequest. */
                interface $Properties {

                    /** The Raft group; empty: the default group. */
                    group?: (string|null);

                    /** 1 to 1,024 ids. */
                    leases?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a KeepAliveRequest. */
                type $Shape = lol.kvs.v1.KeepAliveRequest.$Properties;
            }

            /**
             * Properties of a KeepAliveResponse.
             * @deprecated Use lol.kvs.v1.KeepAliveResponse.$Properties instead.
             */
            interface IKeepAliveResponse extends lol.kvs.v1.KeepAliveResponse.$Properties {
            }

            /** Represents a KeepAliveResponse. */
            class KeepAliveResponse {

                /**
                 * Constructs a new KeepAliveResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.KeepAliveResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * For each requested lease, its minimum lifetime in milliseconds, counted from when the request was sent. 0: the
                 * lease does not exist.
                 */
                ttls: number[];

                /**
                 * Encodes the specified KeepAliveResponse message. Does not implicitly {@link lol.kvs.v1.KeepAliveResponse.verify|verify} messages.
                 * @param message KeepAliveResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.KeepAliveResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a KeepAliveResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.KeepAliveResponse & lol.kvs.v1.KeepAliveResponse.$Shape} KeepAliveResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.KeepAliveResponse & lol.kvs.v1.KeepAliveResponse.$Shape;
            }

            namespace KeepAliveResponse {

                /** Properties of a KeepAliveResponse. */
                interface $Properties {

                    /**
                     * For each requested lease, its minimum lifetime in milliseconds, counted from when the request was sent. 0: the
                     * lease does not exist.
                     */
                    ttls?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a KeepAliveResponse. */
                type $Shape = lol.kvs.v1.KeepAliveResponse.$Properties;
            }

            /**
             * Properties of a TimeToLiveRequest.
             * @deprecated Use lol.kvs.v1.TimeToLiveRequest.$Properties instead.
             */
            interface ITimeToLiveRequest extends lol.kvs.v1.TimeToLiveRequest.$Properties {
            }

            /** Represents a TimeToLiveRequest. */
            class TimeToLiveRequest {

                /**
                 * Constructs a new TimeToLiveRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.TimeToLiveRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TimeToLiveRequest group. */
                group: string;

                /** 1 to 1,024 ids. */
                leases: number[];

                /**
                 * Encodes the specified TimeToLiveRequest message. Does not implicitly {@link lol.kvs.v1.TimeToLiveRequest.verify|verify} messages.
                 * @param message TimeToLiveRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.TimeToLiveRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TimeToLiveRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.TimeToLiveRequest & lol.kvs.v1.TimeToLiveRequest.$Shape} TimeToLiveRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.TimeToLiveRequest & lol.kvs.v1.TimeToLiveRequest.$Shape;
            }

            namespace TimeToLiveRequest {

                /** Properties of a TimeToLiveRequest. */
                interface $Properties {

                    /** TimeToLiveRequest group */
                    group?: (string|null);

                    /** 1 to 1,024 ids. */
                    leases?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TimeToLiveRequest. */
                type $Shape = lol.kvs.v1.TimeToLiveRequest.$Properties;
            }

            /**
             * Properties of a TimeToLiveResponse.
             * @deprecated Use lol.kvs.v1.TimeToLiveResponse.$Properties instead.
             */
            interface ITimeToLiveResponse extends lol.kvs.v1.TimeToLiveResponse.$Properties {
            }

            /** Represents a TimeToLiveResponse. */
            class TimeToLiveResponse {

                /**
                 * Constructs a new TimeToLiveResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.TimeToLiveResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** One for each requested lease. An item has no id if the lease does not exist. */
                leases: lol.kvs.v1.LeaseTime.$Properties[];

                /**
                 * Encodes the specified TimeToLiveResponse message. Does not implicitly {@link lol.kvs.v1.TimeToLiveResponse.verify|verify} messages.
                 * @param message TimeToLiveResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.TimeToLiveResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TimeToLiveResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.TimeToLiveResponse & lol.kvs.v1.TimeToLiveResponse.$Shape} TimeToLiveResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.TimeToLiveResponse & lol.kvs.v1.TimeToLiveResponse.$Shape;
            }

            namespace TimeToLiveResponse {

                /** Properties of a TimeToLiveResponse. */
                interface $Properties {

                    /** One for each requested lease. An item has no id if the lease does not exist. */
                    leases?: (lol.kvs.v1.LeaseTime.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TimeToLiveResponse. */
                type $Shape = lol.kvs.v1.TimeToLiveResponse.$Properties;
            }

            /**
             * Properties of a LeaseTime.
             * @deprecated Use lol.kvs.v1.LeaseTime.$Properties instead.
             */
            interface ILeaseTime extends lol.kvs.v1.LeaseTime.$Properties {
            }

            /** Represents a LeaseTime. */
            class LeaseTime {

                /**
                 * Constructs a new LeaseTime.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.LeaseTime.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaseTime id. */
                id: number;

                /** Remaining milliseconds; 0: about to expire. */
                left: number;

                /** The granted TTL, in milliseconds. */
                ttl: number;

                /**
                 * Encodes the specified LeaseTime message. Does not implicitly {@link lol.kvs.v1.LeaseTime.verify|verify} messages.
                 * @param message LeaseTime message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.LeaseTime.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaseTime message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.LeaseTime & lol.kvs.v1.LeaseTime.$Shape} LeaseTime
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.LeaseTime & lol.kvs.v1.LeaseTime.$Shape;
            }

            namespace LeaseTime {

                /** Properties of a LeaseTime. */
                interface $Properties {

                    /** LeaseTime id */
                    id?: (number|null);

                    /** Remaining milliseconds; 0: about to expire. */
                    left?: (number|null);

                    /** The granted TTL, in milliseconds. */
                    ttl?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaseTime. */
                type $Shape = lol.kvs.v1.LeaseTime.$Properties;
            }

            /**
             * Properties of a WatchRequest.
             * @deprecated Use lol.kvs.v1.WatchRequest.$Properties instead.
             */
            interface IWatchRequest extends lol.kvs.v1.WatchRequest.$Properties {
            }

            /** Fields are processed in order. */
            class WatchRequest {

                /**
                 * Constructs a new WatchRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Group of the store, in the first message. Empty: `main`. */
                group: string;

                /** Watches to cancel. Updates in flight may still arrive. */
                end: number[];

                /** WatchRequest begin. */
                begin: lol.kvs.v1.WatchBegin.$Properties[];

                /** WatchRequest credit. */
                credit: lol.kvs.v1.WatchCredit.$Properties[];

                /**
                 * Encodes the specified WatchRequest message. Does not implicitly {@link lol.kvs.v1.WatchRequest.verify|verify} messages.
                 * @param message WatchRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchRequest & lol.kvs.v1.WatchRequest.$Shape} WatchRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchRequest & lol.kvs.v1.WatchRequest.$Shape;
            }

            namespace WatchRequest {

                /** Properties of a WatchRequest. */
                interface $Properties {

                    /** Group of the store, in the first message. Empty: `main`. */
                    group?: (string|null);

                    /** Watches to cancel. Updates in flight may still arrive. */
                    end?: (number[]|null);

                    /** WatchRequest begin */
                    begin?: (lol.kvs.v1.WatchBegin.$Properties[]|null);

                    /** WatchRequest credit */
                    credit?: (lol.kvs.v1.WatchCredit.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchRequest. */
                type $Shape = lol.kvs.v1.WatchRequest.$Properties;
            }

            /**
             * Properties of a WatchBegin.
             * @deprecated Use lol.kvs.v1.WatchBegin.$Properties instead.
             */
            interface IWatchBegin extends lol.kvs.v1.WatchBegin.$Properties {
            }

            /** Represents a WatchBegin. */
            class WatchBegin {

                /**
                 * Constructs a new WatchBegin.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchBegin.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Chosen by the client, starting at 1, and never used twice on a stream. */
                id: number;

                /** As in `Range`. */
                key: Uint8Array;

                /** WatchBegin rangeEnd. */
                rangeEnd: Uint8Array;

                /** The start revision, which may be in the future. 0: this node's next revision. */
                revision: number;

                /** Include the previous key-value pair in each event. */
                previous: boolean;

                /** WatchBegin noPuts. */
                noPuts: boolean;

                /** WatchBegin noDeletes. */
                noDeletes: boolean;

                /** Initial credit; see `WatchCredit`. No events are sent without credit. */
                credit: number;

                /** In place of `revision`, for a group that keys have moved to: the first change after this move. See `WatchMoved`. */
                move: number;

                /**
                 * Encodes the specified WatchBegin message. Does not implicitly {@link lol.kvs.v1.WatchBegin.verify|verify} messages.
                 * @param message WatchBegin message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchBegin.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchBegin message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchBegin & lol.kvs.v1.WatchBegin.$Shape} WatchBegin
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchBegin & lol.kvs.v1.WatchBegin.$Shape;
            }

            namespace WatchBegin {

                /** Properties of a WatchBegin. */
                interface $Properties {

                    /** Chosen by the client, starting at 1, and never used twice on a stream. */
                    id?: (number|null);

                    /** As in `Range`. */
                    key?: (Uint8Array|null);

                    /** WatchBegin rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** The start revision, which may be in the future. 0: this node's next revision. */
                    revision?: (number|null);

                    /** Include the previous key-value pair in each event. */
                    previous?: (boolean|null);

                    /** WatchBegin noPuts */
                    noPuts?: (boolean|null);

                    /** WatchBegin noDeletes */
                    noDeletes?: (boolean|null);

                    /** Initial credit; see `WatchCredit`. No events are sent without credit. */
                    credit?: (number|null);

                    /** In place of `revision`, for a group that keys have moved to: the first change after this move. See `WatchMoved`. */
                    move?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchBegin. */
                type $Shape = lol.kvs.v1.WatchBegin.$Properties;
            }

            /**
             * Properties of a WatchCredit.
             * @deprecated Use lol.kvs.v1.WatchCredit.$Properties instead.
             */
            interface IWatchCredit extends lol.kvs.v1.WatchCredit.$Properties {
            }

            /**
             * Flow control. A watch sends events while it has credit, and the last event may overdraw it. An event costs 64 plus
             * the bytes of its key, value and previous value. A watch without credit waits, and delays no other watch.
             */
            class WatchCredit {

                /**
                 * Constructs a new WatchCredit.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchCredit.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** WatchCredit id. */
                id: number;

                /** WatchCredit credit. */
                credit: number;

                /**
                 * Encodes the specified WatchCredit message. Does not implicitly {@link lol.kvs.v1.WatchCredit.verify|verify} messages.
                 * @param message WatchCredit message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchCredit.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchCredit message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchCredit & lol.kvs.v1.WatchCredit.$Shape} WatchCredit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchCredit & lol.kvs.v1.WatchCredit.$Shape;
            }

            namespace WatchCredit {

                /** Properties of a WatchCredit. */
                interface $Properties {

                    /** WatchCredit id */
                    id?: (number|null);

                    /** WatchCredit credit */
                    credit?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchCredit. */
                type $Shape = lol.kvs.v1.WatchCredit.$Properties;
            }

            /**
             * Properties of a WatchAnswer.
             * @deprecated Use lol.kvs.v1.WatchAnswer.$Properties instead.
             */
            interface IWatchAnswer extends lol.kvs.v1.WatchAnswer.$Properties {
            }

            /** Represents a WatchAnswer. */
            class WatchAnswer {

                /**
                 * Constructs a new WatchAnswer.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchAnswer.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** In order. */
                updates: lol.kvs.v1.WatchUpdate.$Properties[];

                /** Set in the first response, and when a change has lasted a second. A node without a leader gets no new events. */
                leader: lol.kvs.v1.WatchLeader;

                /** Set in the first response if the group is a shard. Its revisions are then local to the shard. */
                sharded: boolean;

                /**
                 * Encodes the specified WatchAnswer message. Does not implicitly {@link lol.kvs.v1.WatchAnswer.verify|verify} messages.
                 * @param message WatchAnswer message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchAnswer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchAnswer message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchAnswer & lol.kvs.v1.WatchAnswer.$Shape} WatchAnswer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchAnswer & lol.kvs.v1.WatchAnswer.$Shape;
            }

            namespace WatchAnswer {

                /** Properties of a WatchAnswer. */
                interface $Properties {

                    /** In order. */
                    updates?: (lol.kvs.v1.WatchUpdate.$Properties[]|null);

                    /** Set in the first response, and when a change has lasted a second. A node without a leader gets no new events. */
                    leader?: (lol.kvs.v1.WatchLeader|null);

                    /** Set in the first response if the group is a shard. Its revisions are then local to the shard. */
                    sharded?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchAnswer. */
                type $Shape = lol.kvs.v1.WatchAnswer.$Properties;
            }

            /** WatchLeader enum. */
            enum WatchLeader {

                /** WATCH_LEADER_UNCHANGED value */
                WATCH_LEADER_UNCHANGED = 0,

                /** WATCH_LEADER_KNOWN value */
                WATCH_LEADER_KNOWN = 1,

                /** WATCH_LEADER_UNKNOWN value */
                WATCH_LEADER_UNKNOWN = 2
            }

            /**
             * Properties of a WatchUpdate.
             * @deprecated Use lol.kvs.v1.WatchUpdate.$Properties instead.
             */
            interface IWatchUpdate extends lol.kvs.v1.WatchUpdate.$Properties {
            }

            /** Represents a WatchUpdate. */
            class WatchUpdate {

                /**
                 * Constructs a new WatchUpdate.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchUpdate.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The watches that this update is for. */
                ids: number[];

                /** The revision of the events. Without events: all changes up to this revision have been sent. */
                revision: number;

                /** The matching events of one revision, in order. */
                events: lol.kvs.v1.WatchEvent.$Properties[];

                /** Events of this revision are still to come, in the next update of this watch. */
                more: boolean;

                /** The watch has ended. */
                end?: (lol.kvs.v1.WatchEnd.$Properties|null);

                /**
                 * Encodes the specified WatchUpdate message. Does not implicitly {@link lol.kvs.v1.WatchUpdate.verify|verify} messages.
                 * @param message WatchUpdate message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchUpdate.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchUpdate message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchUpdate & lol.kvs.v1.WatchUpdate.$Shape} WatchUpdate
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchUpdate & lol.kvs.v1.WatchUpdate.$Shape;
            }

            namespace WatchUpdate {

                /** Properties of a WatchUpdate. */
                interface $Properties {

                    /** The watches that this update is for. */
                    ids?: (number[]|null);

                    /** The revision of the events. Without events: all changes up to this revision have been sent. */
                    revision?: (number|null);

                    /** The matching events of one revision, in order. */
                    events?: (lol.kvs.v1.WatchEvent.$Properties[]|null);

                    /** Events of this revision are still to come, in the next update of this watch. */
                    more?: (boolean|null);

                    /** The watch has ended. */
                    end?: (lol.kvs.v1.WatchEnd.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchUpdate. */
                type $Shape = lol.kvs.v1.WatchUpdate.$Properties;
            }

            /**
             * Properties of a WatchEvent.
             * @deprecated Use lol.kvs.v1.WatchEvent.$Properties instead.
             */
            interface IWatchEvent extends lol.kvs.v1.WatchEvent.$Properties {
            }

            /** Represents a WatchEvent. */
            class WatchEvent {

                /**
                 * Constructs a new WatchEvent.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchEvent.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** The new key-value pair. A deletion has only the key and the revision. */
                kv?: (lol.kvs.v1.KeyValue.$Properties|null);

                /** WatchEvent deleted. */
                deleted: boolean;

                /** The previous pair, if it was requested and the key existed. */
                previous?: (lol.kvs.v1.KeyValue.$Properties|null);

                /** The event is split because of its size: this part has only `previous`, and the stream's next event has the rest. */
                partial: boolean;

                /**
                 * Encodes the specified WatchEvent message. Does not implicitly {@link lol.kvs.v1.WatchEvent.verify|verify} messages.
                 * @param message WatchEvent message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchEvent.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchEvent message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchEvent & lol.kvs.v1.WatchEvent.$Shape} WatchEvent
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchEvent & lol.kvs.v1.WatchEvent.$Shape;
            }

            namespace WatchEvent {

                /** Properties of a WatchEvent. */
                interface $Properties {

                    /** The new key-value pair. A deletion has only the key and the revision. */
                    kv?: (lol.kvs.v1.KeyValue.$Properties|null);

                    /** WatchEvent deleted */
                    deleted?: (boolean|null);

                    /** The previous pair, if it was requested and the key existed. */
                    previous?: (lol.kvs.v1.KeyValue.$Properties|null);

                    /** The event is split because of its size: this part has only `previous`, and the stream's next event has the rest. */
                    partial?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchEvent. */
                type $Shape = lol.kvs.v1.WatchEvent.$Properties;
            }

            /**
             * Properties of a WatchEnd.
             * @deprecated Use lol.kvs.v1.WatchEnd.$Properties instead.
             */
            interface IWatchEnd extends lol.kvs.v1.WatchEnd.$Properties {
            }

            /** Represents a WatchEnd. */
            class WatchEnd {

                /**
                 * Constructs a new WatchEnd.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchEnd.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Unspecified if keys have moved. */
                code: lol.kvs.v1.FailureCode;

                /** Human-readable. */
                message: string;

                /** With COMPACTED: the oldest revision at which a watch can start. */
                oldestRevision: number;

                /** WatchEnd moved. */
                moved?: (lol.kvs.v1.WatchMoved.$Properties|null);

                /**
                 * Encodes the specified WatchEnd message. Does not implicitly {@link lol.kvs.v1.WatchEnd.verify|verify} messages.
                 * @param message WatchEnd message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchEnd.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchEnd message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchEnd & lol.kvs.v1.WatchEnd.$Shape} WatchEnd
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchEnd & lol.kvs.v1.WatchEnd.$Shape;
            }

            namespace WatchEnd {

                /** Properties of a WatchEnd. */
                interface $Properties {

                    /** Unspecified if keys have moved. */
                    code?: (lol.kvs.v1.FailureCode|null);

                    /** Human-readable. */
                    message?: (string|null);

                    /** With COMPACTED: the oldest revision at which a watch can start. */
                    oldestRevision?: (number|null);

                    /** WatchEnd moved */
                    moved?: (lol.kvs.v1.WatchMoved.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchEnd. */
                type $Shape = lol.kvs.v1.WatchEnd.$Properties;
            }

            /**
             * Properties of a WatchMoved.
             * @deprecated Use lol.kvs.v1.WatchMoved.$Properties instead.
             */
            interface IWatchMoved extends lol.kvs.v1.WatchMoved.$Properties {
            }

            /**
             * Some watched keys have moved to another group, and all their changes in this group have been sent. Resume watching
             * them in the other group, after the move. Resume the remaining keys in this group, after the revision.
             */
            class WatchMoved {

                /**
                 * Constructs a new WatchMoved.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: lol.kvs.v1.WatchMoved.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** As in `Range`. */
                key: Uint8Array;

                /** WatchMoved rangeEnd. */
                rangeEnd: Uint8Array;

                /** WatchMoved revision. */
                revision: number;

                /** WatchMoved move. */
                move: number;

                /** WatchMoved group. */
                group: string;

                /**
                 * Encodes the specified WatchMoved message. Does not implicitly {@link lol.kvs.v1.WatchMoved.verify|verify} messages.
                 * @param message WatchMoved message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: lol.kvs.v1.WatchMoved.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WatchMoved message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {lol.kvs.v1.WatchMoved & lol.kvs.v1.WatchMoved.$Shape} WatchMoved
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.kvs.v1.WatchMoved & lol.kvs.v1.WatchMoved.$Shape;
            }

            namespace WatchMoved {

                /** Properties of a WatchMoved. */
                interface $Properties {

                    /** As in `Range`. */
                    key?: (Uint8Array|null);

                    /** WatchMoved rangeEnd */
                    rangeEnd?: (Uint8Array|null);

                    /** WatchMoved revision */
                    revision?: (number|null);

                    /** WatchMoved move */
                    move?: (number|null);

                    /** WatchMoved group */
                    group?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WatchMoved. */
                type $Shape = lol.kvs.v1.WatchMoved.$Properties;
            }
        }
    }
}

export import proto = lol.kvs.v1;
