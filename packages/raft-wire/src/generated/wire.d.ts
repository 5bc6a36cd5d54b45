// Generated from proto/ by "npm run codegen". Do not edit.
import $protobuf from "@lolraft/proto-kit/protobuf/internal";

/** Namespace lol. */
export namespace lol {

    /** Namespace v1. */
    namespace v1 {

        /**
         * Properties of a RaftError.
         * @deprecated Use lol.v1.RaftError.$Properties instead.
         */
        interface IRaftError extends lol.v1.RaftError.$Properties {
        }

        /** Represents a RaftError. */
        class RaftError {

            /**
             * Constructs a new RaftError.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.RaftError.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * A documented code, such as "NOT_LEADER". For an unknown code, rely on `outcome` and `retryable`. 1 to 64
             * upper-case letters, digits and "_".
             */
            code: string;

            /** Human-readable, at most 4,096 bytes of UTF-8. */
            message: string;

            /** RaftError outcome. */
            outcome: lol.v1.Outcome;

            /** Whether a retry can succeed without intervention. */
            retryable: boolean;

            /** With NOT_LEADER: the responding node's best guess. Absent if it has none. */
            leader?: (lol.v1.LeaderHint.$Properties|null);

            /** With APP_FAILED and RESPONSE_EVICTED: the index of the entry. */
            index?: (number|null);

            /** With APP_ERROR: the app's error. */
            app?: (lol.v1.AppError.$Properties|null);

            /**
             * With INVALID_ARGUMENT, if a command's sequence number was beyond its session's window: the window size, 1 to
             * 65,535. Retry once the earlier commands have settled.
             */
            sessionWindow?: (number|null);

            /** Narrows the code. Most errors have none, and older builds leave it out. */
            reason?: (lol.v1.Reason.$Properties|null);

            /**
             * Encodes the specified RaftError message. Does not implicitly {@link lol.v1.RaftError.verify|verify} messages.
             * @param message RaftError message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.RaftError.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a RaftError message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.RaftError & lol.v1.RaftError.$Shape} RaftError
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.RaftError & lol.v1.RaftError.$Shape;
        }

        namespace RaftError {

            /** Properties of a RaftError. */
            interface $Properties {

                /**
                 * A documented code, such as "NOT_LEADER". For an unknown code, rely on `outcome` and `retryable`. 1 to 64
                 * upper-case letters, digits and "_".
                 */
                code?: (string|null);

                /** Human-readable, at most 4,096 bytes of UTF-8. */
                message?: (string|null);

                /** RaftError outcome */
                outcome?: (lol.v1.Outcome|null);

                /** Whether a retry can succeed without intervention. */
                retryable?: (boolean|null);

                /** With NOT_LEADER: the responding node's best guess. Absent if it has none. */
                leader?: (lol.v1.LeaderHint.$Properties|null);

                /** With APP_FAILED and RESPONSE_EVICTED: the index of the entry. */
                index?: (number|null);

                /** With APP_ERROR: the app's error. */
                app?: (lol.v1.AppError.$Properties|null);

                /**
                 * With INVALID_ARGUMENT, if a command's sequence number was beyond its session's window: the window size, 1 to
                 * 65,535. Retry once the earlier commands have settled.
                 */
                sessionWindow?: (number|null);

                /** Narrows the code. Most errors have none, and older builds leave it out. */
                reason?: (lol.v1.Reason.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a RaftError. */
            type $Shape = lol.v1.RaftError.$Properties;
        }

        /**
         * Properties of a Reason.
         * @deprecated Use lol.v1.Reason.$Properties instead.
         */
        interface IReason extends lol.v1.Reason.$Properties {
        }

        /** Why a call or a handshake has failed, for programs. Each id has at most 128 bytes, and is empty if it does not apply. */
        class Reason {

            /**
             * Constructs a new Reason.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Reason.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Such as "NOT_INITIALIZED", with the syntax of a code. Ignore an unknown name. */
            name: string;

            /** The node that the reason is about. */
            nodeId: string;

            /** With OTHER_CLUSTER: the cluster of the node that refuses. */
            clusterId: string;

            /** With NOT_INITIALIZED: a member that refuses the waiting node. */
            peerId: string;

            /**
             * That refusal: its message of at most 1,024 bytes, and the `name` and `node_id` of its reason.
             * Without `peer_id`, the message says why the node waits.
             */
            refusalMessage: string;

            /** Reason refusalName. */
            refusalName: string;

            /** Reason refusalNodeId. */
            refusalNodeId: string;

            /** With OTHER_GROUPS: all groups of the host, separated by spaces. Absent if they take more than 16 KiB. */
            groups: string;

            /**
             * Encodes the specified Reason message. Does not implicitly {@link lol.v1.Reason.verify|verify} messages.
             * @param message Reason message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Reason.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Reason message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Reason & lol.v1.Reason.$Shape} Reason
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Reason & lol.v1.Reason.$Shape;
        }

        namespace Reason {

            /** Properties of a Reason. */
            interface $Properties {

                /** Such as "NOT_INITIALIZED", with the syntax of a code. Ignore an unknown name. */
                name?: (string|null);

                /** The node that the reason is about. */
                nodeId?: (string|null);

                /** With OTHER_CLUSTER: the cluster of the node that refuses. */
                clusterId?: (string|null);

                /** With NOT_INITIALIZED: a member that refuses the waiting node. */
                peerId?: (string|null);

                /**
                 * That refusal: its message of at most 1,024 bytes, and the `name` and `node_id` of its reason.
                 * Without `peer_id`, the message says why the node waits.
                 */
                refusalMessage?: (string|null);

                /** Reason refusalName */
                refusalName?: (string|null);

                /** Reason refusalNodeId */
                refusalNodeId?: (string|null);

                /** With OTHER_GROUPS: all groups of the host, separated by spaces. Absent if they take more than 16 KiB. */
                groups?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Reason. */
            type $Shape = lol.v1.Reason.$Properties;
        }

        /**
         * Properties of an AppError.
         * @deprecated Use lol.v1.AppError.$Properties instead.
         */
        interface IAppError extends lol.v1.AppError.$Properties {
        }

        /** An error of a service of the app. */
        class AppError {

            /**
             * Constructs a new AppError.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AppError.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The app's own name for it, such as "SESSION_GONE": 1 to 64 upper-case letters, digits and "_". */
            code: string;

            /** At most 4,096 bytes, in an app-defined format. */
            details: Uint8Array;

            /**
             * Encodes the specified AppError message. Does not implicitly {@link lol.v1.AppError.verify|verify} messages.
             * @param message AppError message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AppError.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AppError message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AppError & lol.v1.AppError.$Shape} AppError
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AppError & lol.v1.AppError.$Shape;
        }

        namespace AppError {

            /** Properties of an AppError. */
            interface $Properties {

                /** The app's own name for it, such as "SESSION_GONE": 1 to 64 upper-case letters, digits and "_". */
                code?: (string|null);

                /** At most 4,096 bytes, in an app-defined format. */
                details?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AppError. */
            type $Shape = lol.v1.AppError.$Properties;
        }

        /** What is known about the call's effect. */
        enum Outcome {

            /** Read as UNKNOWN. */
            OUTCOME_UNSPECIFIED = 0,

            /** It has had no effect and never will. */
            OUTCOME_NOT_APPLIED = 1,

            /** It may have been applied, or may be yet. */
            OUTCOME_UNKNOWN = 2
        }

        /**
         * Properties of a LeaderHint.
         * @deprecated Use lol.v1.LeaderHint.$Properties instead.
         */
        interface ILeaderHint extends lol.v1.LeaderHint.$Properties {
        }

        /** Represents a LeaderHint. */
        class LeaderHint {

            /**
             * Constructs a new LeaderHint.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LeaderHint.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** LeaderHint id. */
            id: string;

            /** LeaderHint address. */
            address: string;

            /**
             * Encodes the specified LeaderHint message. Does not implicitly {@link lol.v1.LeaderHint.verify|verify} messages.
             * @param message LeaderHint message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LeaderHint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LeaderHint message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LeaderHint & lol.v1.LeaderHint.$Shape} LeaderHint
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LeaderHint & lol.v1.LeaderHint.$Shape;
        }

        namespace LeaderHint {

            /** Properties of a LeaderHint. */
            interface $Properties {

                /** LeaderHint id */
                id?: (string|null);

                /** LeaderHint address */
                address?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a LeaderHint. */
            type $Shape = lol.v1.LeaderHint.$Properties;
        }

        /**
         * Properties of a Hello.
         * @deprecated Use lol.v1.Hello.$Properties instead.
         */
        interface IHello extends lol.v1.Hello.$Properties {
        }

        /** From the side that dialled. At most 8 KiB. */
        class Hello {

            /**
             * Constructs a new Hello.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Hello.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Protocol versions that the sender speaks, inclusive. Versions begin at 1. */
            protocolMin: number;

            /** Hello protocolMax. */
            protocolMax: number;

            /** The sender is a member of the cluster, or wants to become one. */
            peer?: (lol.v1.PeerHello.$Properties|null);

            /** The sender calls the service. */
            client?: (lol.v1.ClientHello.$Properties|null);

            /** Hello role. */
            role?: ("peer"|"client");

            /**
             * Encodes the specified Hello message. Does not implicitly {@link lol.v1.Hello.verify|verify} messages.
             * @param message Hello message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Hello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Hello message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Hello & lol.v1.Hello.$Shape} Hello
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Hello & lol.v1.Hello.$Shape;
        }

        namespace Hello {

            /** Properties of a Hello. */
            interface $Properties {

                /** Protocol versions that the sender speaks, inclusive. Versions begin at 1. */
                protocolMin?: (number|null);

                /** Hello protocolMax */
                protocolMax?: (number|null);

                /** The sender is a member of the cluster, or wants to become one. */
                peer?: (lol.v1.PeerHello.$Properties|null);

                /** The sender calls the service. */
                client?: (lol.v1.ClientHello.$Properties|null);

                /** Hello role */
                role?: ("peer"|"client");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a Hello. */
            type $Shape = {
              protocolMin?: number|null;
              protocolMax?: number|null;
              peer?: lol.v1.PeerHello.$Shape|null;
              client?: lol.v1.ClientHello.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ role?: undefined; peer?: null; client?: null }|{ role?: "peer"; peer: lol.v1.PeerHello.$Shape; client?: null }|{ role?: "client"; peer?: null; client: lol.v1.ClientHello.$Shape })
            );
        }

        /**
         * Properties of a PeerIdentity.
         * @deprecated Use lol.v1.PeerIdentity.$Properties instead.
         */
        interface IPeerIdentity extends lol.v1.PeerIdentity.$Properties {
        }

        /** Identifies a node. */
        class PeerIdentity {

            /**
             * Constructs a new PeerIdentity.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerIdentity.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * 32 lower-case hexadecimal digits. Peers of different clusters reject each other. Empty is reserved for a node
             * that joins without knowing the cluster id; version 1 rejects it.
             */
            clusterId: string;

            /** 1 to 63 letters, digits, "-" or "_", the first a letter or digit. */
            nodeId: string;

            /** 32 lower-case hexadecimal digits: names the data directory. */
            storeId: string;

            /** Random for each process start, so that peers detect a restart. Below 2^53. */
            incarnation: number;

            /** Cluster versions that the node's build understands, inclusive. */
            clusterVersionMin: number;

            /** PeerIdentity clusterVersionMax. */
            clusterVersionMax: number;

            /**
             * The largest message that the node accepts, in bytes. An entry that does not fit must not enter the log. Absent:
             * not reported.
             */
            maxMessageBytes: number;

            /** The node supports quiescent groups (`HostBeat`). */
            rests: boolean;

            /** The node supports `PeerRequest`. */
            responds: boolean;

            /** Absent: the node keeps no history. That differs from an empty one. */
            history?: (lol.v1.StoreHistory.$Properties|null);

            /**
             * Encodes the specified PeerIdentity message. Does not implicitly {@link lol.v1.PeerIdentity.verify|verify} messages.
             * @param message PeerIdentity message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerIdentity.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerIdentity message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerIdentity & lol.v1.PeerIdentity.$Shape} PeerIdentity
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerIdentity & lol.v1.PeerIdentity.$Shape;
        }

        namespace PeerIdentity {

            /** Properties of a PeerIdentity. */
            interface $Properties {

                /**
                 * 32 lower-case hexadecimal digits. Peers of different clusters reject each other. Empty is reserved for a node
                 * that joins without knowing the cluster id; version 1 rejects it.
                 */
                clusterId?: (string|null);

                /** 1 to 63 letters, digits, "-" or "_", the first a letter or digit. */
                nodeId?: (string|null);

                /** 32 lower-case hexadecimal digits: names the data directory. */
                storeId?: (string|null);

                /** Random for each process start, so that peers detect a restart. Below 2^53. */
                incarnation?: (number|null);

                /** Cluster versions that the node's build understands, inclusive. */
                clusterVersionMin?: (number|null);

                /** PeerIdentity clusterVersionMax */
                clusterVersionMax?: (number|null);

                /**
                 * The largest message that the node accepts, in bytes. An entry that does not fit must not enter the log. Absent:
                 * not reported.
                 */
                maxMessageBytes?: (number|null);

                /** The node supports quiescent groups (`HostBeat`). */
                rests?: (boolean|null);

                /** The node supports `PeerRequest`. */
                responds?: (boolean|null);

                /** Absent: the node keeps no history. That differs from an empty one. */
                history?: (lol.v1.StoreHistory.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerIdentity. */
            type $Shape = lol.v1.PeerIdentity.$Properties;
        }

        /**
         * Properties of a StoreHistory.
         * @deprecated Use lol.v1.StoreHistory.$Properties instead.
         */
        interface IStoreHistory extends lol.v1.StoreHistory.$Properties {
        }

        /** Distinguishes a store from a stale copy of it. */
        class StoreHistory {

            /**
             * Constructs a new StoreHistory.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StoreHistory.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Earlier starts of the store: at most 16, each below 2^53. */
            starts: number[];

            /**
             * Encodes the specified StoreHistory message. Does not implicitly {@link lol.v1.StoreHistory.verify|verify} messages.
             * @param message StoreHistory message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StoreHistory.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StoreHistory message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StoreHistory & lol.v1.StoreHistory.$Shape} StoreHistory
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StoreHistory & lol.v1.StoreHistory.$Shape;
        }

        namespace StoreHistory {

            /** Properties of a StoreHistory. */
            interface $Properties {

                /** Earlier starts of the store: at most 16, each below 2^53. */
                starts?: (number[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StoreHistory. */
            type $Shape = lol.v1.StoreHistory.$Properties;
        }

        /**
         * Properties of a PeerHello.
         * @deprecated Use lol.v1.PeerHello.$Properties instead.
         */
        interface IPeerHello extends lol.v1.PeerHello.$Properties {
        }

        /** Represents a PeerHello. */
        class PeerHello {

            /**
             * Constructs a new PeerHello.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerHello.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PeerHello identity. */
            identity?: (lol.v1.PeerIdentity.$Properties|null);

            /**
             * The intended receiver; empty: any node. A different node responds with WRONG_NODE. To learn which node has an
             * address, a node sends its own id here. Every node refuses that, so no connection is replaced.
             */
            targetNodeId: string;

            /** Proves membership if the cluster requires it; at most 4,096 bytes. Never logged. */
            token: Uint8Array;

            /** The sender's advertised address; at most 512 characters. */
            address: string;

            /** The address that the sender dialled, if the receiver was unreachable at its configured address. */
            dialledAddress: string;

            /** The sender supports close code 4005, which means that its store is a copy of a running one. */
            knowsCopies: boolean;

            /**
             * Encodes the specified PeerHello message. Does not implicitly {@link lol.v1.PeerHello.verify|verify} messages.
             * @param message PeerHello message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerHello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerHello message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerHello & lol.v1.PeerHello.$Shape} PeerHello
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerHello & lol.v1.PeerHello.$Shape;
        }

        namespace PeerHello {

            /** Properties of a PeerHello. */
            interface $Properties {

                /** PeerHello identity */
                identity?: (lol.v1.PeerIdentity.$Properties|null);

                /**
                 * The intended receiver; empty: any node. A different node responds with WRONG_NODE. To learn which node has an
                 * address, a node sends its own id here. Every node refuses that, so no connection is replaced.
                 */
                targetNodeId?: (string|null);

                /** Proves membership if the cluster requires it; at most 4,096 bytes. Never logged. */
                token?: (Uint8Array|null);

                /** The sender's advertised address; at most 512 characters. */
                address?: (string|null);

                /** The address that the sender dialled, if the receiver was unreachable at its configured address. */
                dialledAddress?: (string|null);

                /** The sender supports close code 4005, which means that its store is a copy of a running one. */
                knowsCopies?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerHello. */
            type $Shape = lol.v1.PeerHello.$Properties;
        }

        /**
         * Properties of a ClientHello.
         * @deprecated Use lol.v1.ClientHello.$Properties instead.
         */
        interface IClientHello extends lol.v1.ClientHello.$Properties {
        }

        /** Credentials belong to each call, not to the connection. */
        class ClientHello {

            /**
             * Constructs a new ClientHello.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ClientHello.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * Encodes the specified ClientHello message. Does not implicitly {@link lol.v1.ClientHello.verify|verify} messages.
             * @param message ClientHello message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ClientHello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ClientHello message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ClientHello & lol.v1.ClientHello.$Shape} ClientHello
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ClientHello & lol.v1.ClientHello.$Shape;
        }

        namespace ClientHello {

            /** Properties of a ClientHello. */
            interface $Properties {

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ClientHello. */
            type $Shape = lol.v1.ClientHello.$Properties;
        }

        /**
         * Properties of a HelloReply.
         * @deprecated Use lol.v1.HelloReply.$Properties instead.
         */
        interface IHelloReply extends lol.v1.HelloReply.$Properties {
        }

        /** The response to `Hello`. After a rejection, the responder closes the connection. At most 8 KiB. */
        class HelloReply {

            /**
             * Constructs a new HelloReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.HelloReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** HelloReply peer. */
            peer?: (lol.v1.PeerAccepted.$Properties|null);

            /** HelloReply client. */
            client?: (lol.v1.ClientAccepted.$Properties|null);

            /** HelloReply refused. */
            refused?: (lol.v1.Refused.$Properties|null);

            /** HelloReply result. */
            result?: ("peer"|"client"|"refused");

            /**
             * Encodes the specified HelloReply message. Does not implicitly {@link lol.v1.HelloReply.verify|verify} messages.
             * @param message HelloReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.HelloReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a HelloReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.HelloReply & lol.v1.HelloReply.$Shape} HelloReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.HelloReply & lol.v1.HelloReply.$Shape;
        }

        namespace HelloReply {

            /** Properties of a HelloReply. */
            interface $Properties {

                /** HelloReply peer */
                peer?: (lol.v1.PeerAccepted.$Properties|null);

                /** HelloReply client */
                client?: (lol.v1.ClientAccepted.$Properties|null);

                /** HelloReply refused */
                refused?: (lol.v1.Refused.$Properties|null);

                /** HelloReply result */
                result?: ("peer"|"client"|"refused");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a HelloReply. */
            type $Shape = {
              peer?: lol.v1.PeerAccepted.$Shape|null;
              client?: lol.v1.ClientAccepted.$Shape|null;
              refused?: lol.v1.Refused.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ result?: undefined; peer?: null; client?: null; refused?: null }|{ result?: "peer"; peer: lol.v1.PeerAccepted.$Shape; client?: null; refused?: null }|{ result?: "client"; peer?: null; client: lol.v1.ClientAccepted.$Shape; refused?: null }|{ result?: "refused"; peer?: null; client?: null; refused: lol.v1.Refused.$Shape })
            );
        }

        /**
         * Properties of a PeerAccepted.
         * @deprecated Use lol.v1.PeerAccepted.$Properties instead.
         */
        interface IPeerAccepted extends lol.v1.PeerAccepted.$Properties {
        }

        /** Represents a PeerAccepted. */
        class PeerAccepted {

            /**
             * Constructs a new PeerAccepted.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerAccepted.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The negotiated version: the highest that both sides support. */
            protocol: number;

            /** PeerAccepted identity. */
            identity?: (lol.v1.PeerIdentity.$Properties|null);

            /** As in `PeerHello`. */
            address: string;

            /**
             * Encodes the specified PeerAccepted message. Does not implicitly {@link lol.v1.PeerAccepted.verify|verify} messages.
             * @param message PeerAccepted message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerAccepted.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerAccepted message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerAccepted & lol.v1.PeerAccepted.$Shape} PeerAccepted
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerAccepted & lol.v1.PeerAccepted.$Shape;
        }

        namespace PeerAccepted {

            /** Properties of a PeerAccepted. */
            interface $Properties {

                /** The negotiated version: the highest that both sides support. */
                protocol?: (number|null);

                /** PeerAccepted identity */
                identity?: (lol.v1.PeerIdentity.$Properties|null);

                /** As in `PeerHello`. */
                address?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerAccepted. */
            type $Shape = lol.v1.PeerAccepted.$Properties;
        }

        /**
         * Properties of a ClientAccepted.
         * @deprecated Use lol.v1.ClientAccepted.$Properties instead.
         */
        interface IClientAccepted extends lol.v1.ClientAccepted.$Properties {
        }

        /** Represents a ClientAccepted. */
        class ClientAccepted {

            /**
             * Constructs a new ClientAccepted.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ClientAccepted.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ClientAccepted protocol. */
            protocol: number;

            /** The node supports bidirectional streams (`Call.invoke_duplex`). */
            duplex: boolean;

            /**
             * Encodes the specified ClientAccepted message. Does not implicitly {@link lol.v1.ClientAccepted.verify|verify} messages.
             * @param message ClientAccepted message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ClientAccepted.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ClientAccepted message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ClientAccepted & lol.v1.ClientAccepted.$Shape} ClientAccepted
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ClientAccepted & lol.v1.ClientAccepted.$Shape;
        }

        namespace ClientAccepted {

            /** Properties of a ClientAccepted. */
            interface $Properties {

                /** ClientAccepted protocol */
                protocol?: (number|null);

                /** The node supports bidirectional streams (`Call.invoke_duplex`). */
                duplex?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ClientAccepted. */
            type $Shape = lol.v1.ClientAccepted.$Properties;
        }

        /**
         * Properties of a Refused.
         * @deprecated Use lol.v1.Refused.$Properties instead.
         */
        interface IRefused extends lol.v1.Refused.$Properties {
        }

        /** Represents a Refused. */
        class Refused {

            /**
             * Constructs a new Refused.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Refused.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Refused reason. */
            reason: lol.v1.RefusalReason;

            /** Human-readable, at most 1,024 bytes of UTF-8. */
            message: string;

            /** With WRONG_NODE: the id of the node that rejects. Older builds leave it out. */
            nodeId: string;

            /** Narrows WRONG_CLUSTER and UNAUTHENTICATED. Older builds leave it out. */
            grounds?: (lol.v1.Reason.$Properties|null);

            /**
             * Encodes the specified Refused message. Does not implicitly {@link lol.v1.Refused.verify|verify} messages.
             * @param message Refused message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Refused.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Refused message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Refused & lol.v1.Refused.$Shape} Refused
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Refused & lol.v1.Refused.$Shape;
        }

        namespace Refused {

            /** Properties of a Refused. */
            interface $Properties {

                /** Refused reason */
                reason?: (lol.v1.RefusalReason|null);

                /** Human-readable, at most 1,024 bytes of UTF-8. */
                message?: (string|null);

                /** With WRONG_NODE: the id of the node that rejects. Older builds leave it out. */
                nodeId?: (string|null);

                /** Narrows WRONG_CLUSTER and UNAUTHENTICATED. Older builds leave it out. */
                grounds?: (lol.v1.Reason.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Refused. */
            type $Shape = lol.v1.Refused.$Properties;
        }

        /** OVERLOADED and CLOSING pass by themselves. The other faults need an upgrade, or a change of settings or members. */
        enum RefusalReason {

            /** Unknown numbers are also read as this value. */
            REFUSAL_REASON_UNSPECIFIED = 0,

            /** No protocol version that both speak. */
            REFUSAL_REASON_PROTOCOL_VERSION = 1,

            /** The sender's build does not understand the cluster's version. */
            REFUSAL_REASON_CLUSTER_VERSION = 2,

            /** REFUSAL_REASON_WRONG_CLUSTER value */
            REFUSAL_REASON_WRONG_CLUSTER = 3,

            /** The sender meant to reach another node. */
            REFUSAL_REASON_WRONG_NODE = 4,

            /** The sender has the responding node's own id. */
            REFUSAL_REASON_SAME_NODE = 5,

            /** The cluster knows another store under the sender's node id. */
            REFUSAL_REASON_STORE_REFUSED = 6,

            /** The certificate or token does not prove the identity. */
            REFUSAL_REASON_UNAUTHENTICATED = 7,

            /** Another connection of this pair of nodes is kept instead: not a fault. */
            REFUSAL_REASON_DUPLICATE = 8,

            /** Too many connections; try again later. */
            REFUSAL_REASON_OVERLOADED = 9,

            /** The responding node is closing. */
            REFUSAL_REASON_CLOSING = 10
        }

        /**
         * Properties of a PeerBatch.
         * @deprecated Use lol.v1.PeerBatch.$Properties instead.
         */
        interface IPeerBatch extends lol.v1.PeerBatch.$Properties {
        }

        /**
         * The messages of one event loop turn for one peer and priority class, from any number of groups, in sending order.
         *
         * The sender's node id, store id and incarnation come from the connection's handshake.
         */
        class PeerBatch {

            /**
             * Constructs a new PeerBatch.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerBatch.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** At most 65,536. */
            messages: lol.v1.PeerMessage.$Properties[];

            /**
             * Encodes the specified PeerBatch message. Does not implicitly {@link lol.v1.PeerBatch.verify|verify} messages.
             * @param message PeerBatch message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerBatch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerBatch message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerBatch & lol.v1.PeerBatch.$Shape} PeerBatch
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerBatch & lol.v1.PeerBatch.$Shape;
        }

        namespace PeerBatch {

            /** Properties of a PeerBatch. */
            interface $Properties {

                /** At most 65,536. */
                messages?: (lol.v1.PeerMessage.$Properties[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerBatch. */
            type $Shape = {
              messages?: lol.v1.PeerMessage.$Shape[]|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a PeerMessage.
         * @deprecated Use lol.v1.PeerMessage.$Properties instead.
         */
        interface IPeerMessage extends lol.v1.PeerMessage.$Properties {
        }

        /**
         * A message of one group. An unknown body is a protocol error and closes the connection, because the handshake's
         * protocol version determines what a peer may send.
         *
         * Terms and indexes must be below 2^53. Indexes begin at 0. Terms of messages begin at 1, but these rejections may
         * have term 0: a denied vote or pre-vote, `rejected` with `committed`, and `outdated`.
         */
        class PeerMessage {

            /**
             * Constructs a new PeerMessage.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerMessage.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * 1 to 63 letters, digits, "-" or "_", the first a letter or digit. Empty in a message of the host.
             * If the sender or the receiver is a later replica, both numbers follow, the sender's first: "orders.17.0".
             */
            group: string;

            /** PeerMessage preVoteRequest. */
            preVoteRequest?: (lol.v1.PreVoteRequest.$Properties|null);

            /** PeerMessage preVoteReply. */
            preVoteReply?: (lol.v1.PreVoteReply.$Properties|null);

            /** PeerMessage voteRequest. */
            voteRequest?: (lol.v1.VoteRequest.$Properties|null);

            /** PeerMessage voteReply. */
            voteReply?: (lol.v1.VoteReply.$Properties|null);

            /** PeerMessage appendRequest. */
            appendRequest?: (lol.v1.AppendRequest.$Properties|null);

            /** PeerMessage appendReply. */
            appendReply?: (lol.v1.AppendReply.$Properties|null);

            /** PeerMessage heartbeat. */
            heartbeat?: (lol.v1.Heartbeat.$Properties|null);

            /** PeerMessage heartbeatReply. */
            heartbeatReply?: (lol.v1.HeartbeatReply.$Properties|null);

            /** PeerMessage storeRefused. */
            storeRefused?: (lol.v1.StoreRefused.$Properties|null);

            /** PeerMessage timeoutNow. */
            timeoutNow?: (lol.v1.TimeoutNow.$Properties|null);

            /** PeerMessage readIndexRequest. */
            readIndexRequest?: (lol.v1.ReadIndexRequest.$Properties|null);

            /** PeerMessage readIndexReply. */
            readIndexReply?: (lol.v1.ReadIndexReply.$Properties|null);

            /** PeerMessage snapshotOffer. */
            snapshotOffer?: (lol.v1.SnapshotOffer.$Properties|null);

            /** PeerMessage snapshotReply. */
            snapshotReply?: (lol.v1.SnapshotReply.$Properties|null);

            /** These three have no term: a snapshot resource is immutable, and any node that has it may serve it. */
            snapshotPull?: (lol.v1.SnapshotPull.$Properties|null);

            /** PeerMessage snapshotChunk. */
            snapshotChunk?: (lol.v1.SnapshotChunk.$Properties|null);

            /** PeerMessage snapshotGone. */
            snapshotGone?: (lol.v1.SnapshotGone.$Properties|null);

            /** PeerMessage memberRemoved. */
            memberRemoved?: (lol.v1.MemberRemoved.$Properties|null);

            /** Host-level: `group` is empty. Sent only to nodes that announce support in the handshake. */
            hostBeat?: (lol.v1.HostBeat.$Properties|null);

            /** These have no term. Sent only to nodes that announce support in the handshake. */
            peerRequest?: (lol.v1.PeerRequest.$Properties|null);

            /** PeerMessage peerResponse. */
            peerResponse?: (lol.v1.PeerResponse.$Properties|null);

            /** PeerMessage body. */
            body?: ("preVoteRequest"|"preVoteReply"|"voteRequest"|"voteReply"|"appendRequest"|"appendReply"|"heartbeat"|"heartbeatReply"|"storeRefused"|"timeoutNow"|"readIndexRequest"|"readIndexReply"|"snapshotOffer"|"snapshotReply"|"snapshotPull"|"snapshotChunk"|"snapshotGone"|"memberRemoved"|"hostBeat"|"peerRequest"|"peerResponse");

            /**
             * Encodes the specified PeerMessage message. Does not implicitly {@link lol.v1.PeerMessage.verify|verify} messages.
             * @param message PeerMessage message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerMessage.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerMessage message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerMessage & lol.v1.PeerMessage.$Shape} PeerMessage
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerMessage & lol.v1.PeerMessage.$Shape;
        }

        namespace PeerMessage {

            /** Properties of a PeerMessage. */
            interface $Properties {

                /**
                 * 1 to 63 letters, digits, "-" or "_", the first a letter or digit. Empty in a message of the host.
                 * If the sender or the receiver is a later replica, both numbers follow, the sender's first: "orders.17.0".
                 */
                group?: (string|null);

                /** PeerMessage preVoteRequest */
                preVoteRequest?: (lol.v1.PreVoteRequest.$Properties|null);

                /** PeerMessage preVoteReply */
                preVoteReply?: (lol.v1.PreVoteReply.$Properties|null);

                /** PeerMessage voteRequest */
                voteRequest?: (lol.v1.VoteRequest.$Properties|null);

                /** PeerMessage voteReply */
                voteReply?: (lol.v1.VoteReply.$Properties|null);

                /** PeerMessage appendRequest */
                appendRequest?: (lol.v1.AppendRequest.$Properties|null);

                /** PeerMessage appendReply */
                appendReply?: (lol.v1.AppendReply.$Properties|null);

                /** PeerMessage heartbeat */
                heartbeat?: (lol.v1.Heartbeat.$Properties|null);

                /** PeerMessage heartbeatReply */
                heartbeatReply?: (lol.v1.HeartbeatReply.$Properties|null);

                /** PeerMessage storeRefused */
                storeRefused?: (lol.v1.StoreRefused.$Properties|null);

                /** PeerMessage timeoutNow */
                timeoutNow?: (lol.v1.TimeoutNow.$Properties|null);

                /** PeerMessage readIndexRequest */
                readIndexRequest?: (lol.v1.ReadIndexRequest.$Properties|null);

                /** PeerMessage readIndexReply */
                readIndexReply?: (lol.v1.ReadIndexReply.$Properties|null);

                /** PeerMessage snapshotOffer */
                snapshotOffer?: (lol.v1.SnapshotOffer.$Properties|null);

                /** PeerMessage snapshotReply */
                snapshotReply?: (lol.v1.SnapshotReply.$Properties|null);

                /** These three have no term: a snapshot resource is immutable, and any node that has it may serve it. */
                snapshotPull?: (lol.v1.SnapshotPull.$Properties|null);

                /** PeerMessage snapshotChunk */
                snapshotChunk?: (lol.v1.SnapshotChunk.$Properties|null);

                /** PeerMessage snapshotGone */
                snapshotGone?: (lol.v1.SnapshotGone.$Properties|null);

                /** PeerMessage memberRemoved */
                memberRemoved?: (lol.v1.MemberRemoved.$Properties|null);

                /** Host-level: `group` is empty. Sent only to nodes that announce support in the handshake. */
                hostBeat?: (lol.v1.HostBeat.$Properties|null);

                /** These have no term. Sent only to nodes that announce support in the handshake. */
                peerRequest?: (lol.v1.PeerRequest.$Properties|null);

                /** PeerMessage peerResponse */
                peerResponse?: (lol.v1.PeerResponse.$Properties|null);

                /** PeerMessage body */
                body?: ("preVoteRequest"|"preVoteReply"|"voteRequest"|"voteReply"|"appendRequest"|"appendReply"|"heartbeat"|"heartbeatReply"|"storeRefused"|"timeoutNow"|"readIndexRequest"|"readIndexReply"|"snapshotOffer"|"snapshotReply"|"snapshotPull"|"snapshotChunk"|"snapshotGone"|"memberRemoved"|"hostBeat"|"peerRequest"|"peerResponse");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a PeerMessage. */
            type $Shape = {
              group?: string|null;
              preVoteRequest?: lol.v1.PreVoteRequest.$Shape|null;
              preVoteReply?: lol.v1.PreVoteReply.$Shape|null;
              voteRequest?: lol.v1.VoteRequest.$Shape|null;
              voteReply?: lol.v1.VoteReply.$Shape|null;
              appendRequest?: lol.v1.AppendRequest.$Shape|null;
              appendReply?: lol.v1.AppendReply.$Shape|null;
              heartbeat?: lol.v1.Heartbeat.$Shape|null;
              heartbeatReply?: lol.v1.HeartbeatReply.$Shape|null;
              storeRefused?: lol.v1.StoreRefused.$Shape|null;
              timeoutNow?: lol.v1.TimeoutNow.$Shape|null;
              readIndexRequest?: lol.v1.ReadIndexRequest.$Shape|null;
              readIndexReply?: lol.v1.ReadIndexReply.$Shape|null;
              snapshotOffer?: lol.v1.SnapshotOffer.$Shape|null;
              snapshotReply?: lol.v1.SnapshotReply.$Shape|null;
              snapshotPull?: lol.v1.SnapshotPull.$Shape|null;
              snapshotChunk?: lol.v1.SnapshotChunk.$Shape|null;
              snapshotGone?: lol.v1.SnapshotGone.$Shape|null;
              memberRemoved?: lol.v1.MemberRemoved.$Shape|null;
              hostBeat?: lol.v1.HostBeat.$Shape|null;
              peerRequest?: lol.v1.PeerRequest.$Shape|null;
              peerResponse?: lol.v1.PeerResponse.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ body?: undefined; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "preVoteRequest"; preVoteRequest: lol.v1.PreVoteRequest.$Shape; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "preVoteReply"; preVoteRequest?: null; preVoteReply: lol.v1.PreVoteReply.$Shape; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "voteRequest"; preVoteRequest?: null; preVoteReply?: null; voteRequest: lol.v1.VoteRequest.$Shape; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "voteReply"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply: lol.v1.VoteReply.$Shape; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "appendRequest"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest: lol.v1.AppendRequest.$Shape; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "appendReply"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply: lol.v1.AppendReply.$Shape; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "heartbeat"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat: lol.v1.Heartbeat.$Shape; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "heartbeatReply"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply: lol.v1.HeartbeatReply.$Shape; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "storeRefused"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused: lol.v1.StoreRefused.$Shape; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "timeoutNow"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow: lol.v1.TimeoutNow.$Shape; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "readIndexRequest"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest: lol.v1.ReadIndexRequest.$Shape; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "readIndexReply"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply: lol.v1.ReadIndexReply.$Shape; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "snapshotOffer"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer: lol.v1.SnapshotOffer.$Shape; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "snapshotReply"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply: lol.v1.SnapshotReply.$Shape; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "snapshotPull"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull: lol.v1.SnapshotPull.$Shape; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "snapshotChunk"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk: lol.v1.SnapshotChunk.$Shape; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "snapshotGone"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone: lol.v1.SnapshotGone.$Shape; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "memberRemoved"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved: lol.v1.MemberRemoved.$Shape; hostBeat?: null; peerRequest?: null; peerResponse?: null }|{ body?: "hostBeat"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat: lol.v1.HostBeat.$Shape; peerRequest?: null; peerResponse?: null }|{ body?: "peerRequest"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest: lol.v1.PeerRequest.$Shape; peerResponse?: null }|{ body?: "peerResponse"; preVoteRequest?: null; preVoteReply?: null; voteRequest?: null; voteReply?: null; appendRequest?: null; appendReply?: null; heartbeat?: null; heartbeatReply?: null; storeRefused?: null; timeoutNow?: null; readIndexRequest?: null; readIndexReply?: null; snapshotOffer?: null; snapshotReply?: null; snapshotPull?: null; snapshotChunk?: null; snapshotGone?: null; memberRemoved?: null; hostBeat?: null; peerRequest?: null; peerResponse: lol.v1.PeerResponse.$Shape })
            );
        }

        /**
         * A seat binds a member's node id to a store (a data directory). This is the state of that binding in a node's log. A
         * node that has taken its seat refuses a leader whose log does not know that. See rules 19, 21 and 22 of
         * docs/reference/safety.md.
         */
        enum Seat {

            /** From builds without seats. */
            SEAT_UNSPECIFIED = 0,

            /** The id is not a member, is unbound, or is bound to another store. */
            SEAT_NONE = 1,

            /** An entry that binds it is in the log, and may be rolled back. */
            SEAT_OFFERED = 2,

            /** Such an entry is committed. */
            SEAT_TAKEN = 3
        }

        /**
         * Properties of a PreVoteRequest.
         * @deprecated Use lol.v1.PreVoteRequest.$Properties instead.
         */
        interface IPreVoteRequest extends lol.v1.PreVoteRequest.$Properties {
        }

        /** Checks whether the receiver would vote for the sender in `term`. Changes nothing at the receiver. */
        class PreVoteRequest {

            /**
             * Constructs a new PreVoteRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PreVoteRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The term that the sender would campaign in, one above its own. */
            term: number;

            /** The sender's last entry; 0 and 0 if it has none. */
            lastIndex: number;

            /** PreVoteRequest lastTerm. */
            lastTerm: number;

            /** The seats of the receiver's store and of the sender's own, according to the sender's log. */
            seat: lol.v1.Seat;

            /** PreVoteRequest standing. */
            standing: lol.v1.Seat;

            /**
             * A committed entry of the sender binds another store to the receiver's id. With SEAT_NONE, a receiver that does not
             * know the sender stops: it is in a second cluster, or was replaced.
             */
            bindsOtherStore: boolean;

            /**
             * Encodes the specified PreVoteRequest message. Does not implicitly {@link lol.v1.PreVoteRequest.verify|verify} messages.
             * @param message PreVoteRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PreVoteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PreVoteRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PreVoteRequest & lol.v1.PreVoteRequest.$Shape} PreVoteRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PreVoteRequest & lol.v1.PreVoteRequest.$Shape;
        }

        namespace PreVoteRequest {

            /** Properties of a PreVoteRequest. */
            interface $Properties {

                /** The term that the sender would campaign in, one above its own. */
                term?: (number|null);

                /** The sender's last entry; 0 and 0 if it has none. */
                lastIndex?: (number|null);

                /** PreVoteRequest lastTerm */
                lastTerm?: (number|null);

                /** The seats of the receiver's store and of the sender's own, according to the sender's log. */
                seat?: (lol.v1.Seat|null);

                /** PreVoteRequest standing */
                standing?: (lol.v1.Seat|null);

                /**
                 * A committed entry of the sender binds another store to the receiver's id. With SEAT_NONE, a receiver that does not
                 * know the sender stops: it is in a second cluster, or was replaced.
                 */
                bindsOtherStore?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PreVoteRequest. */
            type $Shape = lol.v1.PreVoteRequest.$Properties;
        }

        /**
         * Properties of a PreVoteReply.
         * @deprecated Use lol.v1.PreVoteReply.$Properties instead.
         */
        interface IPreVoteReply extends lol.v1.PreVoteReply.$Properties {
        }

        /** Represents a PreVoteReply. */
        class PreVoteReply {

            /**
             * Constructs a new PreVoteReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PreVoteReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** A grant echoes the requested term. A rejection carries the sender's own term. */
            term: number;

            /** PreVoteReply granted. */
            granted: boolean;

            /** The sender's own seat, according to its log. For candidates without a seat. */
            standing: lol.v1.Seat;

            /** The version of the sender's cluster, if its host knows one and the group has not begun. The group inherits it. */
            clusterVersion: number;

            /** The version that the sender's app states. A new group begins at no higher one. */
            appVersion: number;

            /**
             * Encodes the specified PreVoteReply message. Does not implicitly {@link lol.v1.PreVoteReply.verify|verify} messages.
             * @param message PreVoteReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PreVoteReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PreVoteReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PreVoteReply & lol.v1.PreVoteReply.$Shape} PreVoteReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PreVoteReply & lol.v1.PreVoteReply.$Shape;
        }

        namespace PreVoteReply {

            /** Properties of a PreVoteReply. */
            interface $Properties {

                /** A grant echoes the requested term. A rejection carries the sender's own term. */
                term?: (number|null);

                /** PreVoteReply granted */
                granted?: (boolean|null);

                /** The sender's own seat, according to its log. For candidates without a seat. */
                standing?: (lol.v1.Seat|null);

                /** The version of the sender's cluster, if its host knows one and the group has not begun. The group inherits it. */
                clusterVersion?: (number|null);

                /** The version that the sender's app states. A new group begins at no higher one. */
                appVersion?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PreVoteReply. */
            type $Shape = lol.v1.PreVoteReply.$Properties;
        }

        /**
         * Properties of a VoteRequest.
         * @deprecated Use lol.v1.VoteRequest.$Properties instead.
         */
        interface IVoteRequest extends lol.v1.VoteRequest.$Properties {
        }

        /** Represents a VoteRequest. */
        class VoteRequest {

            /**
             * Constructs a new VoteRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.VoteRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** VoteRequest term. */
            term: number;

            /** VoteRequest lastIndex. */
            lastIndex: number;

            /** VoteRequest lastTerm. */
            lastTerm: number;

            /** The election is part of a leadership transfer, so voters skip leader stickiness. */
            transfer: boolean;

            /** As in `PreVoteRequest`. */
            seat: lol.v1.Seat;

            /** VoteRequest standing. */
            standing: lol.v1.Seat;

            /**
             * Encodes the specified VoteRequest message. Does not implicitly {@link lol.v1.VoteRequest.verify|verify} messages.
             * @param message VoteRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.VoteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a VoteRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.VoteRequest & lol.v1.VoteRequest.$Shape} VoteRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.VoteRequest & lol.v1.VoteRequest.$Shape;
        }

        namespace VoteRequest {

            /** Properties of a VoteRequest. */
            interface $Properties {

                /** VoteRequest term */
                term?: (number|null);

                /** VoteRequest lastIndex */
                lastIndex?: (number|null);

                /** VoteRequest lastTerm */
                lastTerm?: (number|null);

                /** The election is part of a leadership transfer, so voters skip leader stickiness. */
                transfer?: (boolean|null);

                /** As in `PreVoteRequest`. */
                seat?: (lol.v1.Seat|null);

                /** VoteRequest standing */
                standing?: (lol.v1.Seat|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a VoteRequest. */
            type $Shape = lol.v1.VoteRequest.$Properties;
        }

        /**
         * Properties of a VoteReply.
         * @deprecated Use lol.v1.VoteReply.$Properties instead.
         */
        interface IVoteReply extends lol.v1.VoteReply.$Properties {
        }

        /** Represents a VoteReply. */
        class VoteReply {

            /**
             * Constructs a new VoteReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.VoteReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** VoteReply term. */
            term: number;

            /** VoteReply granted. */
            granted: boolean;

            /** As in `PreVoteReply`. */
            standing: lol.v1.Seat;

            /**
             * Encodes the specified VoteReply message. Does not implicitly {@link lol.v1.VoteReply.verify|verify} messages.
             * @param message VoteReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.VoteReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a VoteReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.VoteReply & lol.v1.VoteReply.$Shape} VoteReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.VoteReply & lol.v1.VoteReply.$Shape;
        }

        namespace VoteReply {

            /** Properties of a VoteReply. */
            interface $Properties {

                /** VoteReply term */
                term?: (number|null);

                /** VoteReply granted */
                granted?: (boolean|null);

                /** As in `PreVoteReply`. */
                standing?: (lol.v1.Seat|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a VoteReply. */
            type $Shape = lol.v1.VoteReply.$Properties;
        }

        /**
         * Properties of an AppendRequest.
         * @deprecated Use lol.v1.AppendRequest.$Properties instead.
         */
        interface IAppendRequest extends lol.v1.AppendRequest.$Properties {
        }

        /** A run of entries that follows the entry (`prev_index`, `prev_term`) in the leader's log. */
        class AppendRequest {

            /**
             * Constructs a new AppendRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AppendRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** AppendRequest term. */
            term: number;

            /** AppendRequest prevIndex. */
            prevIndex: number;

            /** 0 at the beginning of a log. */
            prevTerm: number;

            /** The leader's commit index. */
            commit: number;

            /**
             * Packed entries, exactly as they are stored: the first is `prev_index` + 1, the others follow it without a gap. Each
             * has its own header and checksum (docs/reference/protocol.md, "Entries"). Empty: a probe. Their terms never
             * decrease, and lie between `prev_term` and `term`.
             */
            entries: Uint8Array;

            /** The receiver's seat, according to the leader's log. Absent: taken, as far as the leader knows. */
            seat: lol.v1.Seat;

            /**
             * Encodes the specified AppendRequest message. Does not implicitly {@link lol.v1.AppendRequest.verify|verify} messages.
             * @param message AppendRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AppendRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AppendRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AppendRequest & lol.v1.AppendRequest.$Shape} AppendRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AppendRequest & lol.v1.AppendRequest.$Shape;
        }

        namespace AppendRequest {

            /** Properties of an AppendRequest. */
            interface $Properties {

                /** AppendRequest term */
                term?: (number|null);

                /** AppendRequest prevIndex */
                prevIndex?: (number|null);

                /** 0 at the beginning of a log. */
                prevTerm?: (number|null);

                /** The leader's commit index. */
                commit?: (number|null);

                /**
                 * Packed entries, exactly as they are stored: the first is `prev_index` + 1, the others follow it without a gap. Each
                 * has its own header and checksum (docs/reference/protocol.md, "Entries"). Empty: a probe. Their terms never
                 * decrease, and lie between `prev_term` and `term`.
                 */
                entries?: (Uint8Array|null);

                /** The receiver's seat, according to the leader's log. Absent: taken, as far as the leader knows. */
                seat?: (lol.v1.Seat|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AppendRequest. */
            type $Shape = lol.v1.AppendRequest.$Properties;
        }

        /**
         * Properties of an AppendReply.
         * @deprecated Use lol.v1.AppendReply.$Properties instead.
         */
        interface IAppendReply extends lol.v1.AppendReply.$Properties {
        }

        /** Represents an AppendReply. */
        class AppendReply {

            /**
             * Constructs a new AppendReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AppendReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** AppendReply term. */
            term: number;

            /** AppendReply accepted. */
            accepted?: (lol.v1.AppendAccepted.$Properties|null);

            /** AppendReply rejected. */
            rejected?: (lol.v1.AppendRejected.$Properties|null);

            /** AppendReply result. */
            result?: ("accepted"|"rejected");

            /**
             * Encodes the specified AppendReply message. Does not implicitly {@link lol.v1.AppendReply.verify|verify} messages.
             * @param message AppendReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AppendReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AppendReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AppendReply & lol.v1.AppendReply.$Shape} AppendReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AppendReply & lol.v1.AppendReply.$Shape;
        }

        namespace AppendReply {

            /** Properties of an AppendReply. */
            interface $Properties {

                /** AppendReply term */
                term?: (number|null);

                /** AppendReply accepted */
                accepted?: (lol.v1.AppendAccepted.$Properties|null);

                /** AppendReply rejected */
                rejected?: (lol.v1.AppendRejected.$Properties|null);

                /** AppendReply result */
                result?: ("accepted"|"rejected");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of an AppendReply. */
            type $Shape = {
              term?: number|null;
              accepted?: lol.v1.AppendAccepted.$Shape|null;
              rejected?: lol.v1.AppendRejected.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ result?: undefined; accepted?: null; rejected?: null }|{ result?: "accepted"; accepted: lol.v1.AppendAccepted.$Shape; rejected?: null }|{ result?: "rejected"; accepted?: null; rejected: lol.v1.AppendRejected.$Shape })
            );
        }

        /**
         * Properties of an AppendAccepted.
         * @deprecated Use lol.v1.AppendAccepted.$Properties instead.
         */
        interface IAppendAccepted extends lol.v1.AppendAccepted.$Properties {
        }

        /** Everything up to `match_index` is durable at the sender and equal to the leader's log. */
        class AppendAccepted {

            /**
             * Constructs a new AppendAccepted.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AppendAccepted.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** AppendAccepted matchIndex. */
            matchIndex: number;

            /**
             * Encodes the specified AppendAccepted message. Does not implicitly {@link lol.v1.AppendAccepted.verify|verify} messages.
             * @param message AppendAccepted message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AppendAccepted.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AppendAccepted message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AppendAccepted & lol.v1.AppendAccepted.$Shape} AppendAccepted
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AppendAccepted & lol.v1.AppendAccepted.$Shape;
        }

        namespace AppendAccepted {

            /** Properties of an AppendAccepted. */
            interface $Properties {

                /** AppendAccepted matchIndex */
                matchIndex?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AppendAccepted. */
            type $Shape = lol.v1.AppendAccepted.$Properties;
        }

        /**
         * Properties of an AppendRejected.
         * @deprecated Use lol.v1.AppendRejected.$Properties instead.
         */
        interface IAppendRejected extends lol.v1.AppendRejected.$Properties {
        }

        /** The entry at `prev_index` is missing or of another term. */
        class AppendRejected {

            /**
             * Constructs a new AppendRejected.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AppendRejected.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** As in the request. */
            prevIndex: number;

            /** The sender's largest entry at or below `prev_index` whose term is not above the request's `prev_term`. */
            hintIndex: number;

            /** AppendRejected hintTerm. */
            hintTerm: number;

            /**
             * The hint is committed at the sender, and conflicts with the request. A leader without that entry was elected by
             * stores that lost data. It stops with DATA_LOSS.
             */
            committed: boolean;

            /**
             * Encodes the specified AppendRejected message. Does not implicitly {@link lol.v1.AppendRejected.verify|verify} messages.
             * @param message AppendRejected message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AppendRejected.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AppendRejected message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AppendRejected & lol.v1.AppendRejected.$Shape} AppendRejected
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AppendRejected & lol.v1.AppendRejected.$Shape;
        }

        namespace AppendRejected {

            /** Properties of an AppendRejected. */
            interface $Properties {

                /** As in the request. */
                prevIndex?: (number|null);

                /** The sender's largest entry at or below `prev_index` whose term is not above the request's `prev_term`. */
                hintIndex?: (number|null);

                /** AppendRejected hintTerm */
                hintTerm?: (number|null);

                /**
                 * The hint is committed at the sender, and conflicts with the request. A leader without that entry was elected by
                 * stores that lost data. It stops with DATA_LOSS.
                 */
                committed?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AppendRejected. */
            type $Shape = lol.v1.AppendRejected.$Properties;
        }

        /**
         * Properties of a Heartbeat.
         * @deprecated Use lol.v1.Heartbeat.$Properties instead.
         */
        interface IHeartbeat extends lol.v1.Heartbeat.$Properties {
        }

        /** Represents a Heartbeat. */
        class Heartbeat {

            /**
             * Constructs a new Heartbeat.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Heartbeat.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Heartbeat term. */
            term: number;

            /** Never above the receiver's match index. */
            commit: number;

            /** Rises with each round within a term: a reply proves contact after that round was begun. */
            round: number;

            /** As in `AppendRequest`. */
            seat: lol.v1.Seat;

            /** Lets the receiver quiesce and stop expecting the group's heartbeats. The value is the current `HostBeat.named`. */
            rest?: (number|null);

            /**
             * Encodes the specified Heartbeat message. Does not implicitly {@link lol.v1.Heartbeat.verify|verify} messages.
             * @param message Heartbeat message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Heartbeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Heartbeat message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Heartbeat & lol.v1.Heartbeat.$Shape} Heartbeat
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Heartbeat & lol.v1.Heartbeat.$Shape;
        }

        namespace Heartbeat {

            /** Properties of a Heartbeat. */
            interface $Properties {

                /** Heartbeat term */
                term?: (number|null);

                /** Never above the receiver's match index. */
                commit?: (number|null);

                /** Rises with each round within a term: a reply proves contact after that round was begun. */
                round?: (number|null);

                /** As in `AppendRequest`. */
                seat?: (lol.v1.Seat|null);

                /** Lets the receiver quiesce and stop expecting the group's heartbeats. The value is the current `HostBeat.named`. */
                rest?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Heartbeat. */
            type $Shape = lol.v1.Heartbeat.$Properties;
        }

        /**
         * Properties of a HeartbeatReply.
         * @deprecated Use lol.v1.HeartbeatReply.$Properties instead.
         */
        interface IHeartbeatReply extends lol.v1.HeartbeatReply.$Properties {
        }

        /** Represents a HeartbeatReply. */
        class HeartbeatReply {

            /**
             * Constructs a new HeartbeatReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.HeartbeatReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** HeartbeatReply term. */
            term: number;

            /** HeartbeatReply round. */
            round: number;

            /**
             * Milliseconds for which the sender will not vote against this leader. Leader leases depend on it. Absent: not
             * reported by this build.
             */
            electionTimeoutMin?: (number|null);

            /** The sender's app is still loading its state, so as leader it could not serve requests. */
            lacksState: boolean;

            /** The sender's disk is full, so new entries use its reserve. */
            lacksSpace: boolean;

            /** The last entry that the sender has applied, so that a leader can tell that its own app hangs. 0: not reported. */
            appliedIndex: number;

            /** The sender has quiesced. The value is its own `HostBeat.named`. */
            rests?: (number|null);

            /**
             * Encodes the specified HeartbeatReply message. Does not implicitly {@link lol.v1.HeartbeatReply.verify|verify} messages.
             * @param message HeartbeatReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.HeartbeatReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a HeartbeatReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.HeartbeatReply & lol.v1.HeartbeatReply.$Shape} HeartbeatReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.HeartbeatReply & lol.v1.HeartbeatReply.$Shape;
        }

        namespace HeartbeatReply {

            /** Properties of a HeartbeatReply. */
            interface $Properties {

                /** HeartbeatReply term */
                term?: (number|null);

                /** HeartbeatReply round */
                round?: (number|null);

                /**
                 * Milliseconds for which the sender will not vote against this leader. Leader leases depend on it. Absent: not
                 * reported by this build.
                 */
                electionTimeoutMin?: (number|null);

                /** The sender's app is still loading its state, so as leader it could not serve requests. */
                lacksState?: (boolean|null);

                /** The sender's disk is full, so new entries use its reserve. */
                lacksSpace?: (boolean|null);

                /** The last entry that the sender has applied, so that a leader can tell that its own app hangs. 0: not reported. */
                appliedIndex?: (number|null);

                /** The sender has quiesced. The value is its own `HostBeat.named`. */
                rests?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a HeartbeatReply. */
            type $Shape = lol.v1.HeartbeatReply.$Properties;
        }

        /**
         * Properties of a HostBeat.
         * @deprecated Use lol.v1.HostBeat.$Properties instead.
         */
        interface IHostBeat extends lol.v1.HostBeat.$Properties {
        }

        /**
         * A host's heartbeat, which replaces the heartbeats of its quiescent groups. Any message counts as a keep-alive, which
         * could hide a lost `HostBeat`. So a node that has reported a group as awake also sends one after its other messages,
         * at most once per interval.
         */
        class HostBeat {

            /**
             * Constructs a new HostBeat.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.HostBeat.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * The running count of groups that the sender has reported to the receiver as awake. It counts per connection. A
             * receiver that detects a gap wakes all groups. It ignores `Heartbeat.rest` and `HeartbeatReply.rests` if they differ
             * from its own count.
             */
            named: number;

            /**
             * The groups reported as awake now: at most 1,000, or none if there are too many. Their replicas at the sender have
             * lost or changed their leader, or have stopped.
             */
            awake: string[];

            /**
             * Encodes the specified HostBeat message. Does not implicitly {@link lol.v1.HostBeat.verify|verify} messages.
             * @param message HostBeat message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.HostBeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a HostBeat message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.HostBeat & lol.v1.HostBeat.$Shape} HostBeat
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.HostBeat & lol.v1.HostBeat.$Shape;
        }

        namespace HostBeat {

            /** Properties of a HostBeat. */
            interface $Properties {

                /**
                 * The running count of groups that the sender has reported to the receiver as awake. It counts per connection. A
                 * receiver that detects a gap wakes all groups. It ignores `Heartbeat.rest` and `HeartbeatReply.rests` if they differ
                 * from its own count.
                 */
                named?: (number|null);

                /**
                 * The groups reported as awake now: at most 1,000, or none if there are too many. Their replicas at the sender have
                 * lost or changed their leader, or have stopped.
                 */
                awake?: (string[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a HostBeat. */
            type $Shape = lol.v1.HostBeat.$Properties;
        }

        /**
         * Properties of a PeerRequest.
         * @deprecated Use lol.v1.PeerRequest.$Properties instead.
         */
        interface IPeerRequest extends lol.v1.PeerRequest.$Properties {
        }

        /** A request to a group on another host, outside of consensus. */
        class PeerRequest {

            /**
             * Constructs a new PeerRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Chosen by the sender, and repeated in the response. */
            id: number;

            /**
             * An unknown topic gets a response without a payload.
             * - 1: the response is the app's description of its code.
             * - 2: the payload is a mark with its index (docs/reference/protocol.md, "Entries"). The response is a report with
             * the receiver's digests at that mark, or at the mark at which it waits.
             * - 3: the leader compares the state soon. The response has no payload.
             * - 4: the sender is empty, and asks the leader to renew it. The response is the text of a refusal, or empty.
             * - 5: the payload is a store id. The response has a payload only if the receiver is connected to that store.
             * - 6: the leader's app should request topic 1 from the sender again. The response has no payload.
             * - 7: the version that the receiver's app states, in decimal digits.
             */
            topic: number;

            /** At most 65,536 bytes. */
            payload: Uint8Array;

            /**
             * Encodes the specified PeerRequest message. Does not implicitly {@link lol.v1.PeerRequest.verify|verify} messages.
             * @param message PeerRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerRequest & lol.v1.PeerRequest.$Shape} PeerRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerRequest & lol.v1.PeerRequest.$Shape;
        }

        namespace PeerRequest {

            /** Properties of a PeerRequest. */
            interface $Properties {

                /** Chosen by the sender, and repeated in the response. */
                id?: (number|null);

                /**
                 * An unknown topic gets a response without a payload.
                 * - 1: the response is the app's description of its code.
                 * - 2: the payload is a mark with its index (docs/reference/protocol.md, "Entries"). The response is a report with
                 * the receiver's digests at that mark, or at the mark at which it waits.
                 * - 3: the leader compares the state soon. The response has no payload.
                 * - 4: the sender is empty, and asks the leader to renew it. The response is the text of a refusal, or empty.
                 * - 5: the payload is a store id. The response has a payload only if the receiver is connected to that store.
                 * - 6: the leader's app should request topic 1 from the sender again. The response has no payload.
                 * - 7: the version that the receiver's app states, in decimal digits.
                 */
                topic?: (number|null);

                /** At most 65,536 bytes. */
                payload?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerRequest. */
            type $Shape = lol.v1.PeerRequest.$Properties;
        }

        /**
         * Properties of a PeerResponse.
         * @deprecated Use lol.v1.PeerResponse.$Properties instead.
         */
        interface IPeerResponse extends lol.v1.PeerResponse.$Properties {
        }

        /** Represents a PeerResponse. */
        class PeerResponse {

            /**
             * Constructs a new PeerResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PeerResponse id. */
            id: number;

            /** At most 65,536 bytes. Absent if the group does not run at the sender, or has no response. */
            payload?: (Uint8Array|null);

            /**
             * Encodes the specified PeerResponse message. Does not implicitly {@link lol.v1.PeerResponse.verify|verify} messages.
             * @param message PeerResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerResponse & lol.v1.PeerResponse.$Shape} PeerResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerResponse & lol.v1.PeerResponse.$Shape;
        }

        namespace PeerResponse {

            /** Properties of a PeerResponse. */
            interface $Properties {

                /** PeerResponse id */
                id?: (number|null);

                /** At most 65,536 bytes. Absent if the group does not run at the sender, or has no response. */
                payload?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerResponse. */
            type $Shape = lol.v1.PeerResponse.$Properties;
        }

        /**
         * Properties of a StoreRefused.
         * @deprecated Use lol.v1.StoreRefused.$Properties instead.
         */
        interface IStoreRefused extends lol.v1.StoreRefused.$Properties {
        }

        /**
         * The cluster knows another store under the receiver's node id: its data directory is not the one that voted before.
         * The receiver's group stops.
         */
        class StoreRefused {

            /**
             * Constructs a new StoreRefused.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StoreRefused.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StoreRefused term. */
            term: number;

            /**
             * The receiver's store is a stale copy: the sender has seen a later start of it. Any node may send this, in any
             * term.
             */
            outdated: boolean;

            /** The index of the leader's configuration. A receiver that has a later one from this leader ignores the message. */
            index?: (number|null);

            /**
             * Encodes the specified StoreRefused message. Does not implicitly {@link lol.v1.StoreRefused.verify|verify} messages.
             * @param message StoreRefused message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StoreRefused.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StoreRefused message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StoreRefused & lol.v1.StoreRefused.$Shape} StoreRefused
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StoreRefused & lol.v1.StoreRefused.$Shape;
        }

        namespace StoreRefused {

            /** Properties of a StoreRefused. */
            interface $Properties {

                /** StoreRefused term */
                term?: (number|null);

                /**
                 * The receiver's store is a stale copy: the sender has seen a later start of it. Any node may send this, in any
                 * term.
                 */
                outdated?: (boolean|null);

                /** The index of the leader's configuration. A receiver that has a later one from this leader ignores the message. */
                index?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StoreRefused. */
            type $Shape = lol.v1.StoreRefused.$Properties;
        }

        /**
         * Properties of a TimeoutNow.
         * @deprecated Use lol.v1.TimeoutNow.$Properties instead.
         */
        interface ITimeoutNow extends lol.v1.TimeoutNow.$Properties {
        }

        /**
         * Makes the receiver, which has the whole log, campaign immediately. Valid only from the leader of `term`, in that
         * term. The leader sends it once, and accepts no commands meanwhile. The receiver sets `VoteRequest.transfer`.
         */
        class TimeoutNow {

            /**
             * Constructs a new TimeoutNow.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TimeoutNow.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TimeoutNow term. */
            term: number;

            /**
             * Encodes the specified TimeoutNow message. Does not implicitly {@link lol.v1.TimeoutNow.verify|verify} messages.
             * @param message TimeoutNow message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TimeoutNow.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TimeoutNow message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TimeoutNow & lol.v1.TimeoutNow.$Shape} TimeoutNow
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TimeoutNow & lol.v1.TimeoutNow.$Shape;
        }

        namespace TimeoutNow {

            /** Properties of a TimeoutNow. */
            interface $Properties {

                /** TimeoutNow term */
                term?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TimeoutNow. */
            type $Shape = lol.v1.TimeoutNow.$Properties;
        }

        /**
         * Properties of a ReadIndexRequest.
         * @deprecated Use lol.v1.ReadIndexRequest.$Properties instead.
         */
        interface IReadIndexRequest extends lol.v1.ReadIndexRequest.$Properties {
        }

        /**
         * A non-leader requests the index that it must apply before it serves a linearizable read. The leader responds after a
         * round of heartbeats has confirmed it, and only to members.
         */
        class ReadIndexRequest {

            /**
             * Constructs a new ReadIndexRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ReadIndexRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ReadIndexRequest term. */
            term: number;

            /**
             * Chosen at random when the requester starts. The response repeats it, so a restarted node ignores responses to
             * earlier requests.
             */
            asker: number;

            /** ReadIndexRequest id. */
            id: number;

            /** The leader may rely on its lease. A build without this field confirms its leadership, which is always safe. */
            lease: boolean;

            /**
             * Encodes the specified ReadIndexRequest message. Does not implicitly {@link lol.v1.ReadIndexRequest.verify|verify} messages.
             * @param message ReadIndexRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ReadIndexRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ReadIndexRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ReadIndexRequest & lol.v1.ReadIndexRequest.$Shape} ReadIndexRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ReadIndexRequest & lol.v1.ReadIndexRequest.$Shape;
        }

        namespace ReadIndexRequest {

            /** Properties of a ReadIndexRequest. */
            interface $Properties {

                /** ReadIndexRequest term */
                term?: (number|null);

                /**
                 * Chosen at random when the requester starts. The response repeats it, so a restarted node ignores responses to
                 * earlier requests.
                 */
                asker?: (number|null);

                /** ReadIndexRequest id */
                id?: (number|null);

                /** The leader may rely on its lease. A build without this field confirms its leadership, which is always safe. */
                lease?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ReadIndexRequest. */
            type $Shape = lol.v1.ReadIndexRequest.$Properties;
        }

        /**
         * Properties of a ReadIndexReply.
         * @deprecated Use lol.v1.ReadIndexReply.$Properties instead.
         */
        interface IReadIndexReply extends lol.v1.ReadIndexReply.$Properties {
        }

        /** Represents a ReadIndexReply. */
        class ReadIndexReply {

            /**
             * Constructs a new ReadIndexReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ReadIndexReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ReadIndexReply term. */
            term: number;

            /** ReadIndexReply asker. */
            asker: number;

            /** ReadIndexReply id. */
            id: number;

            /** ReadIndexReply index. */
            index: number;

            /**
             * Encodes the specified ReadIndexReply message. Does not implicitly {@link lol.v1.ReadIndexReply.verify|verify} messages.
             * @param message ReadIndexReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ReadIndexReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ReadIndexReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ReadIndexReply & lol.v1.ReadIndexReply.$Shape} ReadIndexReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ReadIndexReply & lol.v1.ReadIndexReply.$Shape;
        }

        namespace ReadIndexReply {

            /** Properties of a ReadIndexReply. */
            interface $Properties {

                /** ReadIndexReply term */
                term?: (number|null);

                /** ReadIndexReply asker */
                asker?: (number|null);

                /** ReadIndexReply id */
                id?: (number|null);

                /** ReadIndexReply index */
                index?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ReadIndexReply. */
            type $Shape = lol.v1.ReadIndexReply.$Properties;
        }

        /**
         * Properties of a MemberRemoved.
         * @deprecated Use lol.v1.MemberRemoved.$Properties instead.
         */
        interface IMemberRemoved extends lol.v1.MemberRemoved.$Properties {
        }

        /** The receiver's id was removed. Its group stops, unless the id has returned with this data directory since. */
        class MemberRemoved {

            /**
             * Constructs a new MemberRemoved.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.MemberRemoved.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** MemberRemoved term. */
            term: number;

            /** How often the id had returned before this removal. */
            generation: number;

            /** The store that was removed: 32 hexadecimal digits, or empty if the sender does not know it. */
            store: string;

            /**
             * Encodes the specified MemberRemoved message. Does not implicitly {@link lol.v1.MemberRemoved.verify|verify} messages.
             * @param message MemberRemoved message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.MemberRemoved.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a MemberRemoved message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.MemberRemoved & lol.v1.MemberRemoved.$Shape} MemberRemoved
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.MemberRemoved & lol.v1.MemberRemoved.$Shape;
        }

        namespace MemberRemoved {

            /** Properties of a MemberRemoved. */
            interface $Properties {

                /** MemberRemoved term */
                term?: (number|null);

                /** How often the id had returned before this removal. */
                generation?: (number|null);

                /** The store that was removed: 32 hexadecimal digits, or empty if the sender does not know it. */
                store?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a MemberRemoved. */
            type $Shape = lol.v1.MemberRemoved.$Properties;
        }

        /**
         * Properties of a SnapshotOffer.
         * @deprecated Use lol.v1.SnapshotOffer.$Properties instead.
         */
        interface ISnapshotOffer extends lol.v1.SnapshotOffer.$Properties {
        }

        /** Offers a snapshot because the entries that the receiver needs are compacted. Repeated until it has what it needs. */
        class SnapshotOffer {

            /**
             * Constructs a new SnapshotOffer.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotOffer.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SnapshotOffer term. */
            term: number;

            /**
             * The record as stored (docs/reference/protocol.md, "Snapshots"): at most 4 MiB. It has a tag, and its term is at
             * most this message's.
             */
            record: Uint8Array;

            /** The shared location in which others can read the tag; at most 1,024 characters. Absent: pull it from the sender. */
            realm?: (string|null);

            /**
             * The approximate bytes of the sender's durable state, if that is larger than the snapshot. The receiver waits for
             * that much free space.
             */
            stateSize?: (number|null);

            /** As in `AppendRequest`, but always set. */
            seat: lol.v1.Seat;

            /**
             * Encodes the specified SnapshotOffer message. Does not implicitly {@link lol.v1.SnapshotOffer.verify|verify} messages.
             * @param message SnapshotOffer message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotOffer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotOffer message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotOffer & lol.v1.SnapshotOffer.$Shape} SnapshotOffer
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotOffer & lol.v1.SnapshotOffer.$Shape;
        }

        namespace SnapshotOffer {

            /** Properties of a SnapshotOffer. */
            interface $Properties {

                /** SnapshotOffer term */
                term?: (number|null);

                /**
                 * The record as stored (docs/reference/protocol.md, "Snapshots"): at most 4 MiB. It has a tag, and its term is at
                 * most this message's.
                 */
                record?: (Uint8Array|null);

                /** The shared location in which others can read the tag; at most 1,024 characters. Absent: pull it from the sender. */
                realm?: (string|null);

                /**
                 * The approximate bytes of the sender's durable state, if that is larger than the snapshot. The receiver waits for
                 * that much free space.
                 */
                stateSize?: (number|null);

                /** As in `AppendRequest`, but always set. */
                seat?: (lol.v1.Seat|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotOffer. */
            type $Shape = lol.v1.SnapshotOffer.$Properties;
        }

        /** SnapshotReplyStatus enum. */
        enum SnapshotReplyStatus {

            /** SNAPSHOT_REPLY_STATUS_UNSPECIFIED value */
            SNAPSHOT_REPLY_STATUS_UNSPECIFIED = 0,

            /** The sender has `received` bytes of the offered snapshot. The leader waits while they grow. */
            SNAPSHOT_REPLY_STATUS_FETCHING = 1,

            /** The snapshot is unavailable or damaged. The leader should offer another. */
            SNAPSHOT_REPLY_STATUS_FAILED = 2,

            /** The sender's own snapshot at `index` is unreadable. It needs one at that index or later. */
            SNAPSHOT_REPLY_STATUS_NEEDED = 3
        }

        /**
         * Properties of a SnapshotReply.
         * @deprecated Use lol.v1.SnapshotReply.$Properties instead.
         */
        interface ISnapshotReply extends lol.v1.SnapshotReply.$Properties {
        }

        /** Represents a SnapshotReply. */
        class SnapshotReply {

            /**
             * Constructs a new SnapshotReply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotReply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SnapshotReply term. */
            term: number;

            /** SnapshotReply index. */
            index: number;

            /** SnapshotReply status. */
            status: lol.v1.SnapshotReplyStatus;

            /** SnapshotReply received. */
            received: number;

            /**
             * Encodes the specified SnapshotReply message. Does not implicitly {@link lol.v1.SnapshotReply.verify|verify} messages.
             * @param message SnapshotReply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotReply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotReply & lol.v1.SnapshotReply.$Shape} SnapshotReply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotReply & lol.v1.SnapshotReply.$Shape;
        }

        namespace SnapshotReply {

            /** Properties of a SnapshotReply. */
            interface $Properties {

                /** SnapshotReply term */
                term?: (number|null);

                /** SnapshotReply index */
                index?: (number|null);

                /** SnapshotReply status */
                status?: (lol.v1.SnapshotReplyStatus|null);

                /** SnapshotReply received */
                received?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotReply. */
            type $Shape = lol.v1.SnapshotReply.$Properties;
        }

        /**
         * Properties of a SnapshotPull.
         * @deprecated Use lol.v1.SnapshotPull.$Properties instead.
         */
        interface ISnapshotPull extends lol.v1.SnapshotPull.$Properties {
        }

        /**
         * Requests a byte range of the resource `tag`. The response, if any, is `SnapshotChunk` or `SnapshotGone`. Several
         * pulls may be open, and their receiver keeps no state between them. Repeat one that gets no response; lol has 8 to
         * 128 open, and first waits a second. A fetch may resume after a reconnect or restart if the tag, index, term, size and
         * checksum of the offer are the same.
         */
        class SnapshotPull {

            /**
             * Constructs a new SnapshotPull.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotPull.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** 1 to 1,024 bytes, like all tags below. */
            tag: Uint8Array;

            /** SnapshotPull offset. */
            offset: number;

            /** 1 to 131,072. */
            length: number;

            /**
             * Encodes the specified SnapshotPull message. Does not implicitly {@link lol.v1.SnapshotPull.verify|verify} messages.
             * @param message SnapshotPull message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotPull.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotPull message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotPull & lol.v1.SnapshotPull.$Shape} SnapshotPull
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotPull & lol.v1.SnapshotPull.$Shape;
        }

        namespace SnapshotPull {

            /** Properties of a SnapshotPull. */
            interface $Properties {

                /** 1 to 1,024 bytes, like all tags below. */
                tag?: (Uint8Array|null);

                /** SnapshotPull offset */
                offset?: (number|null);

                /** 1 to 131,072. */
                length?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotPull. */
            type $Shape = lol.v1.SnapshotPull.$Properties;
        }

        /**
         * Properties of a SnapshotChunk.
         * @deprecated Use lol.v1.SnapshotChunk.$Properties instead.
         */
        interface ISnapshotChunk extends lol.v1.SnapshotChunk.$Properties {
        }

        /** The requested bytes; fewer at the end of the resource. Ignore a chunk that you did not request, or have already. */
        class SnapshotChunk {

            /**
             * Constructs a new SnapshotChunk.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotChunk.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SnapshotChunk tag. */
            tag: Uint8Array;

            /** SnapshotChunk offset. */
            offset: number;

            /** 1 to 131,072 bytes. */
            data: Uint8Array;

            /**
             * CRC-32C (RFC 3720) of `data`. On a mismatch, the receiver discards the chunk and requests it again. The connection
             * stays open.
             */
            checksum: number;

            /**
             * Encodes the specified SnapshotChunk message. Does not implicitly {@link lol.v1.SnapshotChunk.verify|verify} messages.
             * @param message SnapshotChunk message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotChunk.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotChunk message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotChunk & lol.v1.SnapshotChunk.$Shape} SnapshotChunk
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotChunk & lol.v1.SnapshotChunk.$Shape;
        }

        namespace SnapshotChunk {

            /** Properties of a SnapshotChunk. */
            interface $Properties {

                /** SnapshotChunk tag */
                tag?: (Uint8Array|null);

                /** SnapshotChunk offset */
                offset?: (number|null);

                /** 1 to 131,072 bytes. */
                data?: (Uint8Array|null);

                /**
                 * CRC-32C (RFC 3720) of `data`. On a mismatch, the receiver discards the chunk and requests it again. The connection
                 * stays open.
                 */
                checksum?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotChunk. */
            type $Shape = lol.v1.SnapshotChunk.$Properties;
        }

        /**
         * Properties of a SnapshotGone.
         * @deprecated Use lol.v1.SnapshotGone.$Properties instead.
         */
        interface ISnapshotGone extends lol.v1.SnapshotGone.$Properties {
        }

        /** The sender does not have the resource. The receiver abandons the offer. */
        class SnapshotGone {

            /**
             * Constructs a new SnapshotGone.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotGone.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SnapshotGone tag. */
            tag: Uint8Array;

            /**
             * Encodes the specified SnapshotGone message. Does not implicitly {@link lol.v1.SnapshotGone.verify|verify} messages.
             * @param message SnapshotGone message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotGone.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotGone message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotGone & lol.v1.SnapshotGone.$Shape} SnapshotGone
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotGone & lol.v1.SnapshotGone.$Shape;
        }

        namespace SnapshotGone {

            /** Properties of a SnapshotGone. */
            interface $Properties {

                /** SnapshotGone tag */
                tag?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotGone. */
            type $Shape = lol.v1.SnapshotGone.$Properties;
        }

        /**
         * Properties of a LinkMessage.
         * @deprecated Use lol.v1.LinkMessage.$Properties instead.
         */
        interface ILinkMessage extends lol.v1.LinkMessage.$Properties {
        }

        /** Represents a LinkMessage. */
        class LinkMessage {

            /**
             * Constructs a new LinkMessage.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LinkMessage.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** A frame: at most 256 KiB. */
            frame?: (Uint8Array|null);

            /** The receiver sends one pong immediately. No pong is sent without a ping. */
            ping?: (lol.v1.Ping.$Properties|null);

            /** LinkMessage pong. */
            pong?: (lol.v1.Pong.$Properties|null);

            /** The sender's last message, with the reason for closing. The receiver then closes its half. */
            goodbye?: (lol.v1.Goodbye.$Properties|null);

            /** LinkMessage body. */
            body?: ("frame"|"ping"|"pong"|"goodbye");

            /**
             * Encodes the specified LinkMessage message. Does not implicitly {@link lol.v1.LinkMessage.verify|verify} messages.
             * @param message LinkMessage message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LinkMessage.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LinkMessage message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LinkMessage & lol.v1.LinkMessage.$Shape} LinkMessage
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LinkMessage & lol.v1.LinkMessage.$Shape;
        }

        namespace LinkMessage {

            /** Properties of a LinkMessage. */
            interface $Properties {

                /** A frame: at most 256 KiB. */
                frame?: (Uint8Array|null);

                /** The receiver sends one pong immediately. No pong is sent without a ping. */
                ping?: (lol.v1.Ping.$Properties|null);

                /** LinkMessage pong */
                pong?: (lol.v1.Pong.$Properties|null);

                /** The sender's last message, with the reason for closing. The receiver then closes its half. */
                goodbye?: (lol.v1.Goodbye.$Properties|null);

                /** LinkMessage body */
                body?: ("frame"|"ping"|"pong"|"goodbye");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a LinkMessage. */
            type $Shape = {
              frame?: Uint8Array|null;
              ping?: lol.v1.Ping.$Shape|null;
              pong?: lol.v1.Pong.$Shape|null;
              goodbye?: lol.v1.Goodbye.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ body?: undefined; frame?: null; ping?: null; pong?: null; goodbye?: null }|{ body?: "frame"; frame: Uint8Array; ping?: null; pong?: null; goodbye?: null }|{ body?: "ping"; frame?: null; ping: lol.v1.Ping.$Shape; pong?: null; goodbye?: null }|{ body?: "pong"; frame?: null; ping?: null; pong: lol.v1.Pong.$Shape; goodbye?: null }|{ body?: "goodbye"; frame?: null; ping?: null; pong?: null; goodbye: lol.v1.Goodbye.$Shape })
            );
        }

        /**
         * Properties of a Ping.
         * @deprecated Use lol.v1.Ping.$Properties instead.
         */
        interface IPing extends lol.v1.Ping.$Properties {
        }

        /** Represents a Ping. */
        class Ping {

            /**
             * Constructs a new Ping.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Ping.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Counts the pings of this stream from 1. Older builds send none. */
            sequence: number;

            /**
             * Encodes the specified Ping message. Does not implicitly {@link lol.v1.Ping.verify|verify} messages.
             * @param message Ping message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Ping.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Ping message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Ping & lol.v1.Ping.$Shape} Ping
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Ping & lol.v1.Ping.$Shape;
        }

        namespace Ping {

            /** Properties of a Ping. */
            interface $Properties {

                /** Counts the pings of this stream from 1. Older builds send none. */
                sequence?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Ping. */
            type $Shape = lol.v1.Ping.$Properties;
        }

        /**
         * Properties of a Pong.
         * @deprecated Use lol.v1.Pong.$Properties instead.
         */
        interface IPong extends lol.v1.Pong.$Properties {
        }

        /** Represents a Pong. */
        class Pong {

            /**
             * Constructs a new Pong.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Pong.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** That of the latest ping. A node that sets it must respond to the latest ping, because the sender waits for that. */
            sequence: number;

            /**
             * Encodes the specified Pong message. Does not implicitly {@link lol.v1.Pong.verify|verify} messages.
             * @param message Pong message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Pong.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Pong message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Pong & lol.v1.Pong.$Shape} Pong
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Pong & lol.v1.Pong.$Shape;
        }

        namespace Pong {

            /** Properties of a Pong. */
            interface $Properties {

                /** That of the latest ping. A node that sets it must respond to the latest ping, because the sender waits for that. */
                sequence?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Pong. */
            type $Shape = lol.v1.Pong.$Properties;
        }

        /**
         * Properties of a Goodbye.
         * @deprecated Use lol.v1.Goodbye.$Properties instead.
         */
        interface IGoodbye extends lol.v1.Goodbye.$Properties {
        }

        /** Represents a Goodbye. */
        class Goodbye {

            /**
             * Constructs a new Goodbye.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Goodbye.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** As WebSocket close codes (docs/reference/protocol.md, "Closing"). */
            code: number;

            /** Human-readable, at most 1,024 bytes of UTF-8. */
            reason: string;

            /**
             * Encodes the specified Goodbye message. Does not implicitly {@link lol.v1.Goodbye.verify|verify} messages.
             * @param message Goodbye message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Goodbye.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Goodbye message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Goodbye & lol.v1.Goodbye.$Shape} Goodbye
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Goodbye & lol.v1.Goodbye.$Shape;
        }

        namespace Goodbye {

            /** Properties of a Goodbye. */
            interface $Properties {

                /** As WebSocket close codes (docs/reference/protocol.md, "Closing"). */
                code?: (number|null);

                /** Human-readable, at most 1,024 bytes of UTF-8. */
                reason?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Goodbye. */
            type $Shape = lol.v1.Goodbye.$Properties;
        }

        /**
         * Properties of a ClientFrame.
         * @deprecated Use lol.v1.ClientFrame.$Properties instead.
         */
        interface IClientFrame extends lol.v1.ClientFrame.$Properties {
        }

        /**
         * A client's messages from one event loop turn, sent over a framed connection or Pipeline (docs/reference/protocol.md).
         * The receiver processes them in wire order. If it cannot see that order, it uses: calls, pulls, windows, inputs,
         * cancels.
         */
        class ClientFrame {

            /**
             * Constructs a new ClientFrame.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ClientFrame.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** All together at most 65,536. */
            calls: lol.v1.Call.$Properties[];

            /** ClientFrame pulls. */
            pulls: lol.v1.StreamPull.$Properties[];

            /** ClientFrame cancels. */
            cancels: lol.v1.Cancel.$Properties[];

            /** Only for calls with `invoke_duplex`. */
            inputs: lol.v1.StreamInput.$Properties[];

            /** ClientFrame windows. */
            windows: lol.v1.StreamWindow.$Properties[];

            /**
             * Encodes the specified ClientFrame message. Does not implicitly {@link lol.v1.ClientFrame.verify|verify} messages.
             * @param message ClientFrame message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ClientFrame.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ClientFrame message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ClientFrame & lol.v1.ClientFrame.$Shape} ClientFrame
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ClientFrame & lol.v1.ClientFrame.$Shape;
        }

        namespace ClientFrame {

            /** Properties of a ClientFrame. */
            interface $Properties {

                /** All together at most 65,536. */
                calls?: (lol.v1.Call.$Properties[]|null);

                /** ClientFrame pulls */
                pulls?: (lol.v1.StreamPull.$Properties[]|null);

                /** ClientFrame cancels */
                cancels?: (lol.v1.Cancel.$Properties[]|null);

                /** Only for calls with `invoke_duplex`. */
                inputs?: (lol.v1.StreamInput.$Properties[]|null);

                /** ClientFrame windows */
                windows?: (lol.v1.StreamWindow.$Properties[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ClientFrame. */
            type $Shape = {
              calls?: lol.v1.Call.$Shape[]|null;
              pulls?: lol.v1.StreamPull.$Shape[]|null;
              cancels?: lol.v1.Cancel.$Shape[]|null;
              inputs?: lol.v1.StreamInput.$Shape[]|null;
              windows?: lol.v1.StreamWindow.$Shape[]|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a ServerFrame.
         * @deprecated Use lol.v1.ServerFrame.$Properties instead.
         */
        interface IServerFrame extends lol.v1.ServerFrame.$Properties {
        }

        /**
         * A node's messages to a client from one event loop turn. Processed in wire order, or else: replies, windows, items,
         * ends.
         */
        class ServerFrame {

            /**
             * Constructs a new ServerFrame.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ServerFrame.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** All together at most 65,536. */
            replies: lol.v1.Reply.$Properties[];

            /** ServerFrame items. */
            items: lol.v1.StreamItem.$Properties[];

            /** ServerFrame ends. */
            ends: lol.v1.StreamEnd.$Properties[];

            /** Only for calls with `invoke_duplex`. */
            windows: lol.v1.StreamWindow.$Properties[];

            /**
             * Encodes the specified ServerFrame message. Does not implicitly {@link lol.v1.ServerFrame.verify|verify} messages.
             * @param message ServerFrame message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ServerFrame.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ServerFrame message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ServerFrame & lol.v1.ServerFrame.$Shape} ServerFrame
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ServerFrame & lol.v1.ServerFrame.$Shape;
        }

        namespace ServerFrame {

            /** Properties of a ServerFrame. */
            interface $Properties {

                /** All together at most 65,536. */
                replies?: (lol.v1.Reply.$Properties[]|null);

                /** ServerFrame items */
                items?: (lol.v1.StreamItem.$Properties[]|null);

                /** ServerFrame ends */
                ends?: (lol.v1.StreamEnd.$Properties[]|null);

                /** Only for calls with `invoke_duplex`. */
                windows?: (lol.v1.StreamWindow.$Properties[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ServerFrame. */
            type $Shape = {
              replies?: lol.v1.Reply.$Shape[]|null;
              items?: lol.v1.StreamItem.$Shape[]|null;
              ends?: lol.v1.StreamEnd.$Shape[]|null;
              windows?: lol.v1.StreamWindow.$Shape[]|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a Call.
         * @deprecated Use lol.v1.Call.$Properties instead.
         */
        interface ICall extends lol.v1.Call.$Properties {
        }

        /** A request. The response is one `Reply` or, for a stream, `StreamItem`s and one `StreamEnd`. */
        class Call {

            /**
             * Constructs a new Call.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Call.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Chosen by the client: 1 to 2^53 - 1, not in use by another call of this connection. */
            id: number;

            /** The remaining timeout in milliseconds, 1 to 2^31 - 1; absent: no deadline. */
            timeout?: (number|null);

            /** W3C trace context; at most 256 printable ASCII characters. Empty: none. */
            traceparent: string;

            /** Bearer credential; at most 16,384 printable ASCII characters. Empty: none. Never logged. */
            credential: string;

            /** Call write. */
            write?: (lol.v1.WriteRequest.$Properties|null);

            /** Call query. */
            query?: (lol.v1.QueryRequest.$Properties|null);

            /** Call status. */
            status?: (lol.v1.StatusRequest.$Properties|null);

            /** A stream. */
            watchStatus?: (lol.v1.WatchStatusRequest.$Properties|null);

            /** Call takeSnapshot. */
            takeSnapshot?: (lol.v1.TakeSnapshotRequest.$Properties|null);

            /** A stream. */
            readSnapshot?: (lol.v1.ReadSnapshotRequest.$Properties|null);

            /** Call changeMembership. */
            changeMembership?: (lol.v1.ChangeMembershipRequest.$Properties|null);

            /** Call transferLeadership. */
            transferLeadership?: (lol.v1.TransferLeadershipRequest.$Properties|null);

            /** Call tune. */
            tune?: (lol.v1.TuneRequest.$Properties|null);

            /** Call session. */
            session?: (lol.v1.SessionRequest.$Properties|null);

            /** Call raiseClusterVersion. */
            raiseClusterVersion?: (lol.v1.RaiseClusterVersionRequest.$Properties|null);

            /** Calls a unary method of an app's service. */
            invoke?: (lol.v1.InvokeRequest.$Properties|null);

            /** Calls a server-streaming method. */
            invokeStream?: (lol.v1.InvokeRequest.$Properties|null);

            /**
             * Calls a bidirectional method. Send it only to a node that announces support: an older one closes the
             * connection.
             */
            invokeDuplex?: (lol.v1.InvokeDuplexRequest.$Properties|null);

            /**
             * A node has forwarded the call to its presumed leader. It is not forwarded again. A non-leader that receives it
             * returns NOT_LEADER.
             */
            forwarded: boolean;

            /** W3C tracestate, as it came with `traceparent`; at most 512 printable ASCII characters. Empty: none. */
            tracestate: string;

            /** Call request. */
            request?: ("write"|"query"|"status"|"watchStatus"|"takeSnapshot"|"readSnapshot"|"changeMembership"|"transferLeadership"|"tune"|"session"|"raiseClusterVersion"|"invoke"|"invokeStream"|"invokeDuplex");

            /**
             * Encodes the specified Call message. Does not implicitly {@link lol.v1.Call.verify|verify} messages.
             * @param message Call message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Call.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Call message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Call & lol.v1.Call.$Shape} Call
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Call & lol.v1.Call.$Shape;
        }

        namespace Call {

            /** Properties of a Call. */
            interface $Properties {

                /** Chosen by the client: 1 to 2^53 - 1, not in use by another call of this connection. */
                id?: (number|null);

                /** The remaining timeout in milliseconds, 1 to 2^31 - 1; absent: no deadline. */
                timeout?: (number|null);

                /** W3C trace context; at most 256 printable ASCII characters. Empty: none. */
                traceparent?: (string|null);

                /** Bearer credential; at most 16,384 printable ASCII characters. Empty: none. Never logged. */
                credential?: (string|null);

                /** Call write */
                write?: (lol.v1.WriteRequest.$Properties|null);

                /** Call query */
                query?: (lol.v1.QueryRequest.$Properties|null);

                /** Call status */
                status?: (lol.v1.StatusRequest.$Properties|null);

                /** A stream. */
                watchStatus?: (lol.v1.WatchStatusRequest.$Properties|null);

                /** Call takeSnapshot */
                takeSnapshot?: (lol.v1.TakeSnapshotRequest.$Properties|null);

                /** A stream. */
                readSnapshot?: (lol.v1.ReadSnapshotRequest.$Properties|null);

                /** Call changeMembership */
                changeMembership?: (lol.v1.ChangeMembershipRequest.$Properties|null);

                /** Call transferLeadership */
                transferLeadership?: (lol.v1.TransferLeadershipRequest.$Properties|null);

                /** Call tune */
                tune?: (lol.v1.TuneRequest.$Properties|null);

                /** Call session */
                session?: (lol.v1.SessionRequest.$Properties|null);

                /** Call raiseClusterVersion */
                raiseClusterVersion?: (lol.v1.RaiseClusterVersionRequest.$Properties|null);

                /** Calls a unary method of an app's service. */
                invoke?: (lol.v1.InvokeRequest.$Properties|null);

                /** Calls a server-streaming method. */
                invokeStream?: (lol.v1.InvokeRequest.$Properties|null);

                /**
                 * Calls a bidirectional method. Send it only to a node that announces support: an older one closes the
                 * connection.
                 */
                invokeDuplex?: (lol.v1.InvokeDuplexRequest.$Properties|null);

                /**
                 * A node has forwarded the call to its presumed leader. It is not forwarded again. A non-leader that receives it
                 * returns NOT_LEADER.
                 */
                forwarded?: (boolean|null);

                /** W3C tracestate, as it came with `traceparent`; at most 512 printable ASCII characters. Empty: none. */
                tracestate?: (string|null);

                /** Call request */
                request?: ("write"|"query"|"status"|"watchStatus"|"takeSnapshot"|"readSnapshot"|"changeMembership"|"transferLeadership"|"tune"|"session"|"raiseClusterVersion"|"invoke"|"invokeStream"|"invokeDuplex");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a Call. */
            type $Shape = {
              id?: number|null;
              timeout?: number|null;
              traceparent?: string|null;
              credential?: string|null;
              write?: lol.v1.WriteRequest.$Shape|null;
              query?: lol.v1.QueryRequest.$Shape|null;
              status?: lol.v1.StatusRequest.$Shape|null;
              watchStatus?: lol.v1.WatchStatusRequest.$Shape|null;
              takeSnapshot?: lol.v1.TakeSnapshotRequest.$Shape|null;
              readSnapshot?: lol.v1.ReadSnapshotRequest.$Shape|null;
              changeMembership?: lol.v1.ChangeMembershipRequest.$Shape|null;
              transferLeadership?: lol.v1.TransferLeadershipRequest.$Shape|null;
              tune?: lol.v1.TuneRequest.$Shape|null;
              session?: lol.v1.SessionRequest.$Shape|null;
              raiseClusterVersion?: lol.v1.RaiseClusterVersionRequest.$Shape|null;
              invoke?: lol.v1.InvokeRequest.$Shape|null;
              invokeStream?: lol.v1.InvokeRequest.$Shape|null;
              invokeDuplex?: lol.v1.InvokeDuplexRequest.$Shape|null;
              forwarded?: boolean|null;
              tracestate?: string|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ request?: undefined; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "write"; write: lol.v1.WriteRequest.$Shape; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "query"; write?: null; query: lol.v1.QueryRequest.$Shape; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "status"; write?: null; query?: null; status: lol.v1.StatusRequest.$Shape; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "watchStatus"; write?: null; query?: null; status?: null; watchStatus: lol.v1.WatchStatusRequest.$Shape; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "takeSnapshot"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot: lol.v1.TakeSnapshotRequest.$Shape; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "readSnapshot"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot: lol.v1.ReadSnapshotRequest.$Shape; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "changeMembership"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership: lol.v1.ChangeMembershipRequest.$Shape; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "transferLeadership"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership: lol.v1.TransferLeadershipRequest.$Shape; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "tune"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune: lol.v1.TuneRequest.$Shape; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "session"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session: lol.v1.SessionRequest.$Shape; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "raiseClusterVersion"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion: lol.v1.RaiseClusterVersionRequest.$Shape; invoke?: null; invokeStream?: null; invokeDuplex?: null }|{ request?: "invoke"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke: lol.v1.InvokeRequest.$Shape; invokeStream?: null; invokeDuplex?: null }|{ request?: "invokeStream"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream: lol.v1.InvokeRequest.$Shape; invokeDuplex?: null }|{ request?: "invokeDuplex"; write?: null; query?: null; status?: null; watchStatus?: null; takeSnapshot?: null; readSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null; invokeStream?: null; invokeDuplex: lol.v1.InvokeDuplexRequest.$Shape })
            );
        }

        /**
         * Properties of a Cancel.
         * @deprecated Use lol.v1.Cancel.$Properties instead.
         */
        interface ICancel extends lol.v1.Cancel.$Properties {
        }

        /** Cancels a call. The node may still respond, and the client ignores that response. */
        class Cancel {

            /**
             * Constructs a new Cancel.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Cancel.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Cancel id. */
            id: number;

            /**
             * Encodes the specified Cancel message. Does not implicitly {@link lol.v1.Cancel.verify|verify} messages.
             * @param message Cancel message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Cancel.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Cancel message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Cancel & lol.v1.Cancel.$Shape} Cancel
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Cancel & lol.v1.Cancel.$Shape;
        }

        namespace Cancel {

            /** Properties of a Cancel. */
            interface $Properties {

                /** Cancel id */
                id?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Cancel. */
            type $Shape = lol.v1.Cancel.$Properties;
        }

        /**
         * Properties of a StreamPull.
         * @deprecated Use lol.v1.StreamPull.$Properties instead.
         */
        interface IStreamPull extends lol.v1.StreamPull.$Properties {
        }

        /** Credit: the node may send `count` further items of the stream. It starts with none. */
        class StreamPull {

            /**
             * Constructs a new StreamPull.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StreamPull.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StreamPull id. */
            id: number;

            /** 1 to 2^31 - 1. */
            count: number;

            /**
             * Encodes the specified StreamPull message. Does not implicitly {@link lol.v1.StreamPull.verify|verify} messages.
             * @param message StreamPull message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StreamPull.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StreamPull message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StreamPull & lol.v1.StreamPull.$Shape} StreamPull
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StreamPull & lol.v1.StreamPull.$Shape;
        }

        namespace StreamPull {

            /** Properties of a StreamPull. */
            interface $Properties {

                /** StreamPull id */
                id?: (number|null);

                /** 1 to 2^31 - 1. */
                count?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StreamPull. */
            type $Shape = lol.v1.StreamPull.$Properties;
        }

        /**
         * Properties of a StreamInput.
         * @deprecated Use lol.v1.StreamInput.$Properties instead.
         */
        interface IStreamInput extends lol.v1.StreamInput.$Properties {
        }

        /** The caller's next stream message, or its half-close. */
        class StreamInput {

            /**
             * Constructs a new StreamInput.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StreamInput.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StreamInput id. */
            id: number;

            /** StreamInput value. */
            value: Uint8Array;

            /** There is no value, and nothing follows. Needs no credit. */
            end: boolean;

            /**
             * Encodes the specified StreamInput message. Does not implicitly {@link lol.v1.StreamInput.verify|verify} messages.
             * @param message StreamInput message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StreamInput.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StreamInput message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StreamInput & lol.v1.StreamInput.$Shape} StreamInput
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StreamInput & lol.v1.StreamInput.$Shape;
        }

        namespace StreamInput {

            /** Properties of a StreamInput. */
            interface $Properties {

                /** StreamInput id */
                id?: (number|null);

                /** StreamInput value */
                value?: (Uint8Array|null);

                /** There is no value, and nothing follows. Needs no credit. */
                end?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StreamInput. */
            type $Shape = lol.v1.StreamInput.$Properties;
        }

        /**
         * Properties of a StreamWindow.
         * @deprecated Use lol.v1.StreamWindow.$Properties instead.
         */
        interface IStreamWindow extends lol.v1.StreamWindow.$Properties {
        }

        /**
         * Flow control credit for a bidirectional stream, granted by the receiver. Each side starts with 262,144 bytes, and may
         * send while its credit is above 0. A message costs its size plus 64, and may overdraw the credit. Grant credit when
         * the app has read messages, not when they arrive; lol does so for each half of the window.
         */
        class StreamWindow {

            /**
             * Constructs a new StreamWindow.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StreamWindow.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StreamWindow id. */
            id: number;

            /** 1 to 2^31 - 1 more. */
            bytes: number;

            /**
             * Encodes the specified StreamWindow message. Does not implicitly {@link lol.v1.StreamWindow.verify|verify} messages.
             * @param message StreamWindow message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StreamWindow.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StreamWindow message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StreamWindow & lol.v1.StreamWindow.$Shape} StreamWindow
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StreamWindow & lol.v1.StreamWindow.$Shape;
        }

        namespace StreamWindow {

            /** Properties of a StreamWindow. */
            interface $Properties {

                /** StreamWindow id */
                id?: (number|null);

                /** 1 to 2^31 - 1 more. */
                bytes?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StreamWindow. */
            type $Shape = lol.v1.StreamWindow.$Properties;
        }

        /**
         * Properties of a Reply.
         * @deprecated Use lol.v1.Reply.$Properties instead.
         */
        interface IReply extends lol.v1.Reply.$Properties {
        }

        /** Represents a Reply. */
        class Reply {

            /**
             * Constructs a new Reply.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Reply.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Reply id. */
            id: number;

            /** Reply error. */
            error?: (lol.v1.RaftError.$Properties|null);

            /** Reply write. */
            write?: (lol.v1.WriteResponse.$Properties|null);

            /** Reply query. */
            query?: (lol.v1.QueryResponse.$Properties|null);

            /** Reply status. */
            status?: (lol.v1.StatusResponse.$Properties|null);

            /** Reply takeSnapshot. */
            takeSnapshot?: (lol.v1.TakeSnapshotResponse.$Properties|null);

            /** Reply changeMembership. */
            changeMembership?: (lol.v1.ChangeMembershipResponse.$Properties|null);

            /** Reply transferLeadership. */
            transferLeadership?: (lol.v1.TransferLeadershipResponse.$Properties|null);

            /** Reply tune. */
            tune?: (lol.v1.TuneResponse.$Properties|null);

            /** Reply session. */
            session?: (lol.v1.SessionResponse.$Properties|null);

            /** Reply raiseClusterVersion. */
            raiseClusterVersion?: (lol.v1.RaiseClusterVersionResponse.$Properties|null);

            /** Reply invoke. */
            invoke?: (lol.v1.InvokeResponse.$Properties|null);

            /** Reply result. */
            result?: ("error"|"write"|"query"|"status"|"takeSnapshot"|"changeMembership"|"transferLeadership"|"tune"|"session"|"raiseClusterVersion"|"invoke");

            /**
             * Encodes the specified Reply message. Does not implicitly {@link lol.v1.Reply.verify|verify} messages.
             * @param message Reply message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Reply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Reply message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Reply & lol.v1.Reply.$Shape} Reply
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Reply & lol.v1.Reply.$Shape;
        }

        namespace Reply {

            /** Properties of a Reply. */
            interface $Properties {

                /** Reply id */
                id?: (number|null);

                /** Reply error */
                error?: (lol.v1.RaftError.$Properties|null);

                /** Reply write */
                write?: (lol.v1.WriteResponse.$Properties|null);

                /** Reply query */
                query?: (lol.v1.QueryResponse.$Properties|null);

                /** Reply status */
                status?: (lol.v1.StatusResponse.$Properties|null);

                /** Reply takeSnapshot */
                takeSnapshot?: (lol.v1.TakeSnapshotResponse.$Properties|null);

                /** Reply changeMembership */
                changeMembership?: (lol.v1.ChangeMembershipResponse.$Properties|null);

                /** Reply transferLeadership */
                transferLeadership?: (lol.v1.TransferLeadershipResponse.$Properties|null);

                /** Reply tune */
                tune?: (lol.v1.TuneResponse.$Properties|null);

                /** Reply session */
                session?: (lol.v1.SessionResponse.$Properties|null);

                /** Reply raiseClusterVersion */
                raiseClusterVersion?: (lol.v1.RaiseClusterVersionResponse.$Properties|null);

                /** Reply invoke */
                invoke?: (lol.v1.InvokeResponse.$Properties|null);

                /** Reply result */
                result?: ("error"|"write"|"query"|"status"|"takeSnapshot"|"changeMembership"|"transferLeadership"|"tune"|"session"|"raiseClusterVersion"|"invoke");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a Reply. */
            type $Shape = {
              id?: number|null;
              error?: lol.v1.RaftError.$Shape|null;
              write?: lol.v1.WriteResponse.$Shape|null;
              query?: lol.v1.QueryResponse.$Shape|null;
              status?: lol.v1.StatusResponse.$Shape|null;
              takeSnapshot?: lol.v1.TakeSnapshotResponse.$Shape|null;
              changeMembership?: lol.v1.ChangeMembershipResponse.$Shape|null;
              transferLeadership?: lol.v1.TransferLeadershipResponse.$Shape|null;
              tune?: lol.v1.TuneResponse.$Shape|null;
              session?: lol.v1.SessionResponse.$Shape|null;
              raiseClusterVersion?: lol.v1.RaiseClusterVersionResponse.$Shape|null;
              invoke?: lol.v1.InvokeResponse.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ result?: undefined; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "error"; error: lol.v1.RaftError.$Shape; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "write"; error?: null; write: lol.v1.WriteResponse.$Shape; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "query"; error?: null; write?: null; query: lol.v1.QueryResponse.$Shape; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "status"; error?: null; write?: null; query?: null; status: lol.v1.StatusResponse.$Shape; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "takeSnapshot"; error?: null; write?: null; query?: null; status?: null; takeSnapshot: lol.v1.TakeSnapshotResponse.$Shape; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "changeMembership"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership: lol.v1.ChangeMembershipResponse.$Shape; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "transferLeadership"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership: lol.v1.TransferLeadershipResponse.$Shape; tune?: null; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "tune"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune: lol.v1.TuneResponse.$Shape; session?: null; raiseClusterVersion?: null; invoke?: null }|{ result?: "session"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session: lol.v1.SessionResponse.$Shape; raiseClusterVersion?: null; invoke?: null }|{ result?: "raiseClusterVersion"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion: lol.v1.RaiseClusterVersionResponse.$Shape; invoke?: null }|{ result?: "invoke"; error?: null; write?: null; query?: null; status?: null; takeSnapshot?: null; changeMembership?: null; transferLeadership?: null; tune?: null; session?: null; raiseClusterVersion?: null; invoke: lol.v1.InvokeResponse.$Shape })
            );
        }

        /**
         * Properties of a StreamItem.
         * @deprecated Use lol.v1.StreamItem.$Properties instead.
         */
        interface IStreamItem extends lol.v1.StreamItem.$Properties {
        }

        /** Represents a StreamItem. */
        class StreamItem {

            /**
             * Constructs a new StreamItem.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StreamItem.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StreamItem id. */
            id: number;

            /** StreamItem status. */
            status?: (lol.v1.StatusResponse.$Properties|null);

            /** StreamItem snapshotPart. */
            snapshotPart?: (lol.v1.SnapshotPart.$Properties|null);

            /** StreamItem invokeItem. */
            invokeItem?: (lol.v1.InvokeItem.$Properties|null);

            /** StreamItem item. */
            item?: ("status"|"snapshotPart"|"invokeItem");

            /**
             * Encodes the specified StreamItem message. Does not implicitly {@link lol.v1.StreamItem.verify|verify} messages.
             * @param message StreamItem message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StreamItem.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StreamItem message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StreamItem & lol.v1.StreamItem.$Shape} StreamItem
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StreamItem & lol.v1.StreamItem.$Shape;
        }

        namespace StreamItem {

            /** Properties of a StreamItem. */
            interface $Properties {

                /** StreamItem id */
                id?: (number|null);

                /** StreamItem status */
                status?: (lol.v1.StatusResponse.$Properties|null);

                /** StreamItem snapshotPart */
                snapshotPart?: (lol.v1.SnapshotPart.$Properties|null);

                /** StreamItem invokeItem */
                invokeItem?: (lol.v1.InvokeItem.$Properties|null);

                /** StreamItem item */
                item?: ("status"|"snapshotPart"|"invokeItem");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a StreamItem. */
            type $Shape = {
              id?: number|null;
              status?: lol.v1.StatusResponse.$Shape|null;
              snapshotPart?: lol.v1.SnapshotPart.$Shape|null;
              invokeItem?: lol.v1.InvokeItem.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ item?: undefined; status?: null; snapshotPart?: null; invokeItem?: null }|{ item?: "status"; status: lol.v1.StatusResponse.$Shape; snapshotPart?: null; invokeItem?: null }|{ item?: "snapshotPart"; status?: null; snapshotPart: lol.v1.SnapshotPart.$Shape; invokeItem?: null }|{ item?: "invokeItem"; status?: null; snapshotPart?: null; invokeItem: lol.v1.InvokeItem.$Shape })
            );
        }

        /**
         * Properties of a StreamEnd.
         * @deprecated Use lol.v1.StreamEnd.$Properties instead.
         */
        interface IStreamEnd extends lol.v1.StreamEnd.$Properties {
        }

        /** The stream is over: with an error, or because there is nothing more. Needs no credit. */
        class StreamEnd {

            /**
             * Constructs a new StreamEnd.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StreamEnd.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StreamEnd id. */
            id: number;

            /** StreamEnd error. */
            error?: (lol.v1.RaftError.$Properties|null);

            /**
             * Encodes the specified StreamEnd message. Does not implicitly {@link lol.v1.StreamEnd.verify|verify} messages.
             * @param message StreamEnd message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StreamEnd.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StreamEnd message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StreamEnd & lol.v1.StreamEnd.$Shape} StreamEnd
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StreamEnd & lol.v1.StreamEnd.$Shape;
        }

        namespace StreamEnd {

            /** Properties of a StreamEnd. */
            interface $Properties {

                /** StreamEnd id */
                id?: (number|null);

                /** StreamEnd error */
                error?: (lol.v1.RaftError.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StreamEnd. */
            type $Shape = lol.v1.StreamEnd.$Properties;
        }

        /**
         * Properties of an InvokeRequest.
         * @deprecated Use lol.v1.InvokeRequest.$Properties instead.
         */
        interface IInvokeRequest extends lol.v1.InvokeRequest.$Properties {
        }

        /**
         * Calls a method of a service that the app has mounted. Over gRPC, that service is also available under its own name. A
         * service belongs to the node, not to a group. A method that needs the leader returns NOT_LEADER elsewhere. For a
         * stream, see `ToLeader`. An unknown method, or one of another kind, is METHOD_NOT_FOUND. A call may take
         * minutes, and delays no other.
         */
        class InvokeRequest {

            /**
             * Constructs a new InvokeRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.InvokeRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Fully qualified, such as "lol.lock.v1.Lock". Service and method names have 1 to 255 printable ASCII characters. */
            service: string;

            /** InvokeRequest method. */
            method: string;

            /** The method's own request. */
            payload: Uint8Array;

            /** Only with `invoke_stream`. */
            toLeader?: (lol.v1.ToLeader.$Properties|null);

            /**
             * Encodes the specified InvokeRequest message. Does not implicitly {@link lol.v1.InvokeRequest.verify|verify} messages.
             * @param message InvokeRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.InvokeRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an InvokeRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.InvokeRequest & lol.v1.InvokeRequest.$Shape} InvokeRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.InvokeRequest & lol.v1.InvokeRequest.$Shape;
        }

        namespace InvokeRequest {

            /** Properties of an InvokeRequest. */
            interface $Properties {

                /** Fully qualified, such as "lol.lock.v1.Lock". Service and method names have 1 to 255 printable ASCII characters. */
                service?: (string|null);

                /** InvokeRequest method */
                method?: (string|null);

                /** The method's own request. */
                payload?: (Uint8Array|null);

                /** Only with `invoke_stream`. */
                toLeader?: (lol.v1.ToLeader.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an InvokeRequest. */
            type $Shape = lol.v1.InvokeRequest.$Properties;
        }

        /**
         * Properties of a ToLeader.
         * @deprecated Use lol.v1.ToLeader.$Properties instead.
         */
        interface IToLeader extends lol.v1.ToLeader.$Properties {
        }

        /**
         * Says that a stream is meant for the leader of a group. Another node returns NOT_LEADER. The stream ends with
         * LEADERSHIP_LOST when the node's term or leader changes. A build without this message ignores it.
         */
        class ToLeader {

            /**
             * Constructs a new ToLeader.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ToLeader.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ToLeader group. */
            group: string;

            /** The caller cannot dial the leader, so a node that follows it may serve the stream. */
            standIn: boolean;

            /**
             * Encodes the specified ToLeader message. Does not implicitly {@link lol.v1.ToLeader.verify|verify} messages.
             * @param message ToLeader message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ToLeader.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ToLeader message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ToLeader & lol.v1.ToLeader.$Shape} ToLeader
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ToLeader & lol.v1.ToLeader.$Shape;
        }

        namespace ToLeader {

            /** Properties of a ToLeader. */
            interface $Properties {

                /** ToLeader group */
                group?: (string|null);

                /** The caller cannot dial the leader, so a node that follows it may serve the stream. */
                standIn?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ToLeader. */
            type $Shape = lol.v1.ToLeader.$Properties;
        }

        /**
         * Properties of an InvokeDuplexRequest.
         * @deprecated Use lol.v1.InvokeDuplexRequest.$Properties instead.
         */
        interface IInvokeDuplexRequest extends lol.v1.InvokeDuplexRequest.$Properties {
        }

        /**
         * Opens a bidirectional stream. The caller sends `StreamInput`s, and the node sends `StreamItem`s with an
         * `invoke_item`. Both need credit in bytes. One `StreamEnd` ends the call, even if the caller has not half-closed.
         */
        class InvokeDuplexRequest {

            /**
             * Constructs a new InvokeDuplexRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.InvokeDuplexRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** As in `InvokeRequest`. */
            service: string;

            /** InvokeDuplexRequest method. */
            method: string;

            /** InvokeDuplexRequest toLeader. */
            toLeader?: (lol.v1.ToLeader.$Properties|null);

            /**
             * Encodes the specified InvokeDuplexRequest message. Does not implicitly {@link lol.v1.InvokeDuplexRequest.verify|verify} messages.
             * @param message InvokeDuplexRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.InvokeDuplexRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an InvokeDuplexRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.InvokeDuplexRequest & lol.v1.InvokeDuplexRequest.$Shape} InvokeDuplexRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.InvokeDuplexRequest & lol.v1.InvokeDuplexRequest.$Shape;
        }

        namespace InvokeDuplexRequest {

            /** Properties of an InvokeDuplexRequest. */
            interface $Properties {

                /** As in `InvokeRequest`. */
                service?: (string|null);

                /** InvokeDuplexRequest method */
                method?: (string|null);

                /** InvokeDuplexRequest toLeader */
                toLeader?: (lol.v1.ToLeader.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an InvokeDuplexRequest. */
            type $Shape = lol.v1.InvokeDuplexRequest.$Properties;
        }

        /**
         * Properties of an InvokeResponse.
         * @deprecated Use lol.v1.InvokeResponse.$Properties instead.
         */
        interface IInvokeResponse extends lol.v1.InvokeResponse.$Properties {
        }

        /** Represents an InvokeResponse. */
        class InvokeResponse {

            /**
             * Constructs a new InvokeResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.InvokeResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** InvokeResponse value. */
            value: Uint8Array;

            /**
             * Encodes the specified InvokeResponse message. Does not implicitly {@link lol.v1.InvokeResponse.verify|verify} messages.
             * @param message InvokeResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.InvokeResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an InvokeResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.InvokeResponse & lol.v1.InvokeResponse.$Shape} InvokeResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.InvokeResponse & lol.v1.InvokeResponse.$Shape;
        }

        namespace InvokeResponse {

            /** Properties of an InvokeResponse. */
            interface $Properties {

                /** InvokeResponse value */
                value?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an InvokeResponse. */
            type $Shape = lol.v1.InvokeResponse.$Properties;
        }

        /**
         * Properties of an InvokeItem.
         * @deprecated Use lol.v1.InvokeItem.$Properties instead.
         */
        interface IInvokeItem extends lol.v1.InvokeItem.$Properties {
        }

        /** Represents an InvokeItem. */
        class InvokeItem {

            /**
             * Constructs a new InvokeItem.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.InvokeItem.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** InvokeItem value. */
            value: Uint8Array;

            /**
             * Encodes the specified InvokeItem message. Does not implicitly {@link lol.v1.InvokeItem.verify|verify} messages.
             * @param message InvokeItem message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.InvokeItem.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an InvokeItem message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.InvokeItem & lol.v1.InvokeItem.$Shape} InvokeItem
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.InvokeItem & lol.v1.InvokeItem.$Shape;
        }

        namespace InvokeItem {

            /** Properties of an InvokeItem. */
            interface $Properties {

                /** InvokeItem value */
                value?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an InvokeItem. */
            type $Shape = lol.v1.InvokeItem.$Properties;
        }

        /**
         * Properties of a WriteRequest.
         * @deprecated Use lol.v1.WriteRequest.$Properties instead.
         */
        interface IWriteRequest extends lol.v1.WriteRequest.$Properties {
        }

        /** A command for the app. The response comes after the leader has applied it. */
        class WriteRequest {

            /**
             * Constructs a new WriteRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.WriteRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** WriteRequest group. */
            group: string;

            /** 0: no session; a retry may apply twice. */
            session: number;

            /** The write's sequence number in its session, starting at 1. */
            sequence: number;

            /** The command. */
            payload: Uint8Array;

            /**
             * How many sequence numbers, up to this one, the client still waits for: 1 to 65,535; 0 without a session. Earlier
             * responses are discarded.
             */
            window: number;

            /**
             * Respond on commit, without a value. A build without this field responds after the command is applied.
             * Not in a session.
             */
            onCommit: boolean;

            /**
             * Encodes the specified WriteRequest message. Does not implicitly {@link lol.v1.WriteRequest.verify|verify} messages.
             * @param message WriteRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.WriteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a WriteRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.WriteRequest & lol.v1.WriteRequest.$Shape} WriteRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.WriteRequest & lol.v1.WriteRequest.$Shape;
        }

        namespace WriteRequest {

            /** Properties of a WriteRequest. */
            interface $Properties {

                /** WriteRequest group */
                group?: (string|null);

                /** 0: no session; a retry may apply twice. */
                session?: (number|null);

                /** The write's sequence number in its session, starting at 1. */
                sequence?: (number|null);

                /** The command. */
                payload?: (Uint8Array|null);

                /**
                 * How many sequence numbers, up to this one, the client still waits for: 1 to 65,535; 0 without a session. Earlier
                 * responses are discarded.
                 */
                window?: (number|null);

                /**
                 * Respond on commit, without a value. A build without this field responds after the command is applied.
                 * Not in a session.
                 */
                onCommit?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a WriteRequest. */
            type $Shape = lol.v1.WriteRequest.$Properties;
        }

        /**
         * Properties of a WriteResponse.
         * @deprecated Use lol.v1.WriteResponse.$Properties instead.
         */
        interface IWriteResponse extends lol.v1.WriteResponse.$Properties {
        }

        /** The command was applied or, with `on_commit`, at least committed. */
        class WriteResponse {

            /**
             * Constructs a new WriteResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.WriteResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** WriteResponse index. */
            index: number;

            /** WriteResponse value. */
            value: Uint8Array;

            /** There is no value. */
            onlyCommitted: boolean;

            /**
             * The app has refused the command, and `value` encodes its error (docs/reference/core.md). Report that error, and do
             * not retry. A build without this field sends the same `value`.
             */
            refused: boolean;

            /**
             * Encodes the specified WriteResponse message. Does not implicitly {@link lol.v1.WriteResponse.verify|verify} messages.
             * @param message WriteResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.WriteResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a WriteResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.WriteResponse & lol.v1.WriteResponse.$Shape} WriteResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.WriteResponse & lol.v1.WriteResponse.$Shape;
        }

        namespace WriteResponse {

            /** Properties of a WriteResponse. */
            interface $Properties {

                /** WriteResponse index */
                index?: (number|null);

                /** WriteResponse value */
                value?: (Uint8Array|null);

                /** There is no value. */
                onlyCommitted?: (boolean|null);

                /**
                 * The app has refused the command, and `value` encodes its error (docs/reference/core.md). Report that error, and do
                 * not retry. A build without this field sends the same `value`.
                 */
                refused?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a WriteResponse. */
            type $Shape = lol.v1.WriteResponse.$Properties;
        }

        /**
         * Properties of a SessionRequest.
         * @deprecated Use lol.v1.SessionRequest.$Properties instead.
         */
        interface ISessionRequest extends lol.v1.SessionRequest.$Properties {
        }

        /**
         * Opens, renews or closes a session. Served by the leader. The response to an open has its id. A close
         * returns as soon as it is in the leader's log, and closing an ended session changes nothing.
         */
        class SessionRequest {

            /**
             * Constructs a new SessionRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SessionRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SessionRequest group. */
            group: string;

            /** SessionRequest operation. */
            operation: lol.v1.SessionOperation;

            /** 0 when opening a session. */
            session: number;

            /** With KEEP: all sequence numbers up to this one are settled, and may be forgotten. */
            acknowledged: number;

            /**
             * Encodes the specified SessionRequest message. Does not implicitly {@link lol.v1.SessionRequest.verify|verify} messages.
             * @param message SessionRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SessionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SessionRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SessionRequest & lol.v1.SessionRequest.$Shape} SessionRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SessionRequest & lol.v1.SessionRequest.$Shape;
        }

        namespace SessionRequest {

            /** Properties of a SessionRequest. */
            interface $Properties {

                /** SessionRequest group */
                group?: (string|null);

                /** SessionRequest operation */
                operation?: (lol.v1.SessionOperation|null);

                /** 0 when opening a session. */
                session?: (number|null);

                /** With KEEP: all sequence numbers up to this one are settled, and may be forgotten. */
                acknowledged?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SessionRequest. */
            type $Shape = lol.v1.SessionRequest.$Properties;
        }

        /** SessionOperation enum. */
        enum SessionOperation {

            /** Rejected. */
            SESSION_OPERATION_UNSPECIFIED = 0,

            /** SESSION_OPERATION_OPEN value */
            SESSION_OPERATION_OPEN = 1,

            /** SESSION_OPERATION_KEEP value */
            SESSION_OPERATION_KEEP = 2,

            /** SESSION_OPERATION_CLOSE value */
            SESSION_OPERATION_CLOSE = 3
        }

        /**
         * Properties of a SessionResponse.
         * @deprecated Use lol.v1.SessionResponse.$Properties instead.
         */
        interface ISessionResponse extends lol.v1.SessionResponse.$Properties {
        }

        /** Represents a SessionResponse. */
        class SessionResponse {

            /**
             * Constructs a new SessionResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SessionResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SessionResponse session. */
            session: number;

            /** Index of the entry that opened, renewed or closed the session. */
            index: number;

            /** The session expires after this much inactivity, in milliseconds of log time. */
            ttl: number;

            /** The maximum number of sequence numbers in flight: 1 to 65,535. */
            window: number;

            /**
             * Encodes the specified SessionResponse message. Does not implicitly {@link lol.v1.SessionResponse.verify|verify} messages.
             * @param message SessionResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SessionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SessionResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SessionResponse & lol.v1.SessionResponse.$Shape} SessionResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SessionResponse & lol.v1.SessionResponse.$Shape;
        }

        namespace SessionResponse {

            /** Properties of a SessionResponse. */
            interface $Properties {

                /** SessionResponse session */
                session?: (number|null);

                /** Index of the entry that opened, renewed or closed the session. */
                index?: (number|null);

                /** The session expires after this much inactivity, in milliseconds of log time. */
                ttl?: (number|null);

                /** The maximum number of sequence numbers in flight: 1 to 65,535. */
                window?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SessionResponse. */
            type $Shape = lol.v1.SessionResponse.$Properties;
        }

        /**
         * Properties of a QueryRequest.
         * @deprecated Use lol.v1.QueryRequest.$Properties instead.
         */
        interface IQueryRequest extends lol.v1.QueryRequest.$Properties {
        }

        /**
         * Reads the app's state at any member, including a learner, and has no effect. Unless the level is `local`, a node that
         * knows no leader returns NOT_LEADER.
         */
        class QueryRequest {

            /**
             * Constructs a new QueryRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.QueryRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** QueryRequest group. */
            group: string;

            /** Sees every write that was acknowledged to any client before the call began. */
            linearizable?: (lol.v1.LinearizableRead.$Properties|null);

            /** Whatever the node has applied. */
            local?: (lol.v1.LocalRead.$Properties|null);

            /** Linearizable, but may rely on the leader's lease. */
            lease?: (lol.v1.LeaseRead.$Properties|null);

            /** QueryRequest payload. */
            payload: Uint8Array;

            /** QueryRequest level. */
            level?: ("linearizable"|"local"|"lease");

            /**
             * Encodes the specified QueryRequest message. Does not implicitly {@link lol.v1.QueryRequest.verify|verify} messages.
             * @param message QueryRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.QueryRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a QueryRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.QueryRequest & lol.v1.QueryRequest.$Shape} QueryRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.QueryRequest & lol.v1.QueryRequest.$Shape;
        }

        namespace QueryRequest {

            /** Properties of a QueryRequest. */
            interface $Properties {

                /** QueryRequest group */
                group?: (string|null);

                /** Sees every write that was acknowledged to any client before the call began. */
                linearizable?: (lol.v1.LinearizableRead.$Properties|null);

                /** Whatever the node has applied. */
                local?: (lol.v1.LocalRead.$Properties|null);

                /** Linearizable, but may rely on the leader's lease. */
                lease?: (lol.v1.LeaseRead.$Properties|null);

                /** QueryRequest payload */
                payload?: (Uint8Array|null);

                /** QueryRequest level */
                level?: ("linearizable"|"local"|"lease");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a QueryRequest. */
            type $Shape = {
              group?: string|null;
              linearizable?: lol.v1.LinearizableRead.$Shape|null;
              local?: lol.v1.LocalRead.$Shape|null;
              lease?: lol.v1.LeaseRead.$Shape|null;
              payload?: Uint8Array|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ level?: undefined; linearizable?: null; local?: null; lease?: null }|{ level?: "linearizable"; linearizable: lol.v1.LinearizableRead.$Shape; local?: null; lease?: null }|{ level?: "local"; linearizable?: null; local: lol.v1.LocalRead.$Shape; lease?: null }|{ level?: "lease"; linearizable?: null; local?: null; lease: lol.v1.LeaseRead.$Shape })
            );
        }

        /**
         * Properties of a LinearizableRead.
         * @deprecated Use lol.v1.LinearizableRead.$Properties instead.
         */
        interface ILinearizableRead extends lol.v1.LinearizableRead.$Properties {
        }

        /** Represents a LinearizableRead. */
        class LinearizableRead {

            /**
             * Constructs a new LinearizableRead.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LinearizableRead.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * Encodes the specified LinearizableRead message. Does not implicitly {@link lol.v1.LinearizableRead.verify|verify} messages.
             * @param message LinearizableRead message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LinearizableRead.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LinearizableRead message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LinearizableRead & lol.v1.LinearizableRead.$Shape} LinearizableRead
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LinearizableRead & lol.v1.LinearizableRead.$Shape;
        }

        namespace LinearizableRead {

            /** Properties of a LinearizableRead. */
            interface $Properties {

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a LinearizableRead. */
            type $Shape = lol.v1.LinearizableRead.$Properties;
        }

        /**
         * Properties of a LeaseRead.
         * @deprecated Use lol.v1.LeaseRead.$Properties instead.
         */
        interface ILeaseRead extends lol.v1.LeaseRead.$Properties {
        }

        /** Represents a LeaseRead. */
        class LeaseRead {

            /**
             * Constructs a new LeaseRead.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LeaseRead.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /**
             * Encodes the specified LeaseRead message. Does not implicitly {@link lol.v1.LeaseRead.verify|verify} messages.
             * @param message LeaseRead message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LeaseRead.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LeaseRead message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LeaseRead & lol.v1.LeaseRead.$Shape} LeaseRead
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LeaseRead & lol.v1.LeaseRead.$Shape;
        }

        namespace LeaseRead {

            /** Properties of a LeaseRead. */
            interface $Properties {

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a LeaseRead. */
            type $Shape = lol.v1.LeaseRead.$Properties;
        }

        /**
         * Properties of a LocalRead.
         * @deprecated Use lol.v1.LocalRead.$Properties instead.
         */
        interface ILocalRead extends lol.v1.LocalRead.$Properties {
        }

        /** Represents a LocalRead. */
        class LocalRead {

            /**
             * Constructs a new LocalRead.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LocalRead.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Wait until at least this index is applied. */
            minIndex: number;

            /**
             * Encodes the specified LocalRead message. Does not implicitly {@link lol.v1.LocalRead.verify|verify} messages.
             * @param message LocalRead message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LocalRead.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LocalRead message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LocalRead & lol.v1.LocalRead.$Shape} LocalRead
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LocalRead & lol.v1.LocalRead.$Shape;
        }

        namespace LocalRead {

            /** Properties of a LocalRead. */
            interface $Properties {

                /** Wait until at least this index is applied. */
                minIndex?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a LocalRead. */
            type $Shape = lol.v1.LocalRead.$Properties;
        }

        /**
         * Properties of a QueryResponse.
         * @deprecated Use lol.v1.QueryResponse.$Properties instead.
         */
        interface IQueryResponse extends lol.v1.QueryResponse.$Properties {
        }

        /** Represents a QueryResponse. */
        class QueryResponse {

            /**
             * Constructs a new QueryResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.QueryResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The last index that the response reflects. */
            index: number;

            /** QueryResponse value. */
            value: Uint8Array;

            /**
             * Encodes the specified QueryResponse message. Does not implicitly {@link lol.v1.QueryResponse.verify|verify} messages.
             * @param message QueryResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.QueryResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a QueryResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.QueryResponse & lol.v1.QueryResponse.$Shape} QueryResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.QueryResponse & lol.v1.QueryResponse.$Shape;
        }

        namespace QueryResponse {

            /** Properties of a QueryResponse. */
            interface $Properties {

                /** The last index that the response reflects. */
                index?: (number|null);

                /** QueryResponse value */
                value?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a QueryResponse. */
            type $Shape = lol.v1.QueryResponse.$Properties;
        }

        /**
         * Properties of a StatusRequest.
         * @deprecated Use lol.v1.StatusRequest.$Properties instead.
         */
        interface IStatusRequest extends lol.v1.StatusRequest.$Properties {
        }

        /** The receiving node's view of the group. If nodes disagree, trust the one with the highest term. */
        class StatusRequest {

            /**
             * Constructs a new StatusRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StatusRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StatusRequest group. */
            group: string;

            /**
             * Only for `raftctl can-stop`: the host first checks that the snapshots of its groups exist, and replaces missing
             * ones. That takes up to 10 seconds.
             */
            checkSnapshots: boolean;

            /**
             * Encodes the specified StatusRequest message. Does not implicitly {@link lol.v1.StatusRequest.verify|verify} messages.
             * @param message StatusRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StatusRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StatusRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StatusRequest & lol.v1.StatusRequest.$Shape} StatusRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StatusRequest & lol.v1.StatusRequest.$Shape;
        }

        namespace StatusRequest {

            /** Properties of a StatusRequest. */
            interface $Properties {

                /** StatusRequest group */
                group?: (string|null);

                /**
                 * Only for `raftctl can-stop`: the host first checks that the snapshots of its groups exist, and replaces missing
                 * ones. That takes up to 10 seconds.
                 */
                checkSnapshots?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StatusRequest. */
            type $Shape = lol.v1.StatusRequest.$Properties;
        }

        /**
         * Properties of a WatchStatusRequest.
         * @deprecated Use lol.v1.WatchStatusRequest.$Properties instead.
         */
        interface IWatchStatusRequest extends lol.v1.WatchStatusRequest.$Properties {
        }

        /**
         * The status now, and again whenever role, term, leader or configuration change, and at least once per `interval`. It
         * is also sent if the group stops. A slow reader skips states, and never gets an old one.
         */
        class WatchStatusRequest {

            /**
             * Constructs a new WatchStatusRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.WatchStatusRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** WatchStatusRequest group. */
            group: string;

            /** Milliseconds, 1 to 2^31 - 1. The node clamps it to between 50 and 60,000. */
            interval: number;

            /**
             * Encodes the specified WatchStatusRequest message. Does not implicitly {@link lol.v1.WatchStatusRequest.verify|verify} messages.
             * @param message WatchStatusRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.WatchStatusRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a WatchStatusRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.WatchStatusRequest & lol.v1.WatchStatusRequest.$Shape} WatchStatusRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.WatchStatusRequest & lol.v1.WatchStatusRequest.$Shape;
        }

        namespace WatchStatusRequest {

            /** Properties of a WatchStatusRequest. */
            interface $Properties {

                /** WatchStatusRequest group */
                group?: (string|null);

                /** Milliseconds, 1 to 2^31 - 1. The node clamps it to between 50 and 60,000. */
                interval?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a WatchStatusRequest. */
            type $Shape = lol.v1.WatchStatusRequest.$Properties;
        }

        /**
         * Properties of a StatusResponse.
         * @deprecated Use lol.v1.StatusResponse.$Properties instead.
         */
        interface IStatusResponse extends lol.v1.StatusResponse.$Properties {
        }

        /** Represents a StatusResponse. */
        class StatusResponse {

            /**
             * Constructs a new StatusResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.StatusResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** StatusResponse status. */
            status?: (lol.v1.NodeStatus.$Properties|null);

            /**
             * Encodes the specified StatusResponse message. Does not implicitly {@link lol.v1.StatusResponse.verify|verify} messages.
             * @param message StatusResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.StatusResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a StatusResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.StatusResponse & lol.v1.StatusResponse.$Shape} StatusResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.StatusResponse & lol.v1.StatusResponse.$Shape;
        }

        namespace StatusResponse {

            /** Properties of a StatusResponse. */
            interface $Properties {

                /** StatusResponse status */
                status?: (lol.v1.NodeStatus.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a StatusResponse. */
            type $Shape = {
              status?: lol.v1.NodeStatus.$Shape|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a TakeSnapshotRequest.
         * @deprecated Use lol.v1.TakeSnapshotRequest.$Properties instead.
         */
        interface ITakeSnapshotRequest extends lol.v1.TakeSnapshotRequest.$Properties {
        }

        /**
         * Takes a snapshot on the receiving node, and waits until it is recorded. The node continues if the caller cancels.
         * Without a snapshot store, it returns INVALID_ARGUMENT.
         */
        class TakeSnapshotRequest {

            /**
             * Constructs a new TakeSnapshotRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TakeSnapshotRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TakeSnapshotRequest group. */
            group: string;

            /** Drops the log up to it. An app with files of its own takes only a checkpoint. */
            compact: boolean;

            /**
             * Only for `raftctl compact`: runs a step of an erasure instead. 1 is that of the leader, 2 that of a replica, and 3
             * that of the host. Other numbers are ignored.
             */
            erase: number;

            /**
             * Encodes the specified TakeSnapshotRequest message. Does not implicitly {@link lol.v1.TakeSnapshotRequest.verify|verify} messages.
             * @param message TakeSnapshotRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TakeSnapshotRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TakeSnapshotRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TakeSnapshotRequest & lol.v1.TakeSnapshotRequest.$Shape} TakeSnapshotRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TakeSnapshotRequest & lol.v1.TakeSnapshotRequest.$Shape;
        }

        namespace TakeSnapshotRequest {

            /** Properties of a TakeSnapshotRequest. */
            interface $Properties {

                /** TakeSnapshotRequest group */
                group?: (string|null);

                /** Drops the log up to it. An app with files of its own takes only a checkpoint. */
                compact?: (boolean|null);

                /**
                 * Only for `raftctl compact`: runs a step of an erasure instead. 1 is that of the leader, 2 that of a replica, and 3
                 * that of the host. Other numbers are ignored.
                 */
                erase?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TakeSnapshotRequest. */
            type $Shape = lol.v1.TakeSnapshotRequest.$Properties;
        }

        /**
         * Properties of a TakeSnapshotResponse.
         * @deprecated Use lol.v1.TakeSnapshotResponse.$Properties instead.
         */
        interface ITakeSnapshotResponse extends lol.v1.TakeSnapshotResponse.$Properties {
        }

        /** The newest snapshot of the node. */
        class TakeSnapshotResponse {

            /**
             * Constructs a new TakeSnapshotResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TakeSnapshotResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TakeSnapshotResponse index. */
            index: number;

            /** TakeSnapshotResponse size. */
            size: number;

            /** Whether the node supports the step of `erase`, and has done it. */
            erased: boolean;

            /**
             * Encodes the specified TakeSnapshotResponse message. Does not implicitly {@link lol.v1.TakeSnapshotResponse.verify|verify} messages.
             * @param message TakeSnapshotResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TakeSnapshotResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TakeSnapshotResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TakeSnapshotResponse & lol.v1.TakeSnapshotResponse.$Shape} TakeSnapshotResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TakeSnapshotResponse & lol.v1.TakeSnapshotResponse.$Shape;
        }

        namespace TakeSnapshotResponse {

            /** Properties of a TakeSnapshotResponse. */
            interface $Properties {

                /** TakeSnapshotResponse index */
                index?: (number|null);

                /** TakeSnapshotResponse size */
                size?: (number|null);

                /** Whether the node supports the step of `erase`, and has done it. */
                erased?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TakeSnapshotResponse. */
            type $Shape = lol.v1.TakeSnapshotResponse.$Properties;
        }

        /**
         * Properties of a ReadSnapshotRequest.
         * @deprecated Use lol.v1.ReadSnapshotRequest.$Properties instead.
         */
        interface IReadSnapshotRequest extends lol.v1.ReadSnapshotRequest.$Properties {
        }

        /**
         * The bytes of the node's newest snapshot: a file that a new cluster can start from. A node that has none returns
         * UNAVAILABLE.
         */
        class ReadSnapshotRequest {

            /**
             * Constructs a new ReadSnapshotRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ReadSnapshotRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ReadSnapshotRequest group. */
            group: string;

            /**
             * Encodes the specified ReadSnapshotRequest message. Does not implicitly {@link lol.v1.ReadSnapshotRequest.verify|verify} messages.
             * @param message ReadSnapshotRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ReadSnapshotRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ReadSnapshotRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ReadSnapshotRequest & lol.v1.ReadSnapshotRequest.$Shape} ReadSnapshotRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ReadSnapshotRequest & lol.v1.ReadSnapshotRequest.$Shape;
        }

        namespace ReadSnapshotRequest {

            /** Properties of a ReadSnapshotRequest. */
            interface $Properties {

                /** ReadSnapshotRequest group */
                group?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ReadSnapshotRequest. */
            type $Shape = lol.v1.ReadSnapshotRequest.$Properties;
        }

        /**
         * Properties of a SnapshotPart.
         * @deprecated Use lol.v1.SnapshotPart.$Properties instead.
         */
        interface ISnapshotPart extends lol.v1.SnapshotPart.$Properties {
        }

        /**
         * A chunk of a snapshot of `size` bytes. The stream ends after the last chunk. Check that each begins at the end of the
         * previous one, that `index` and `size` never change, and that the last one ends at `size`.
         */
        class SnapshotPart {

            /**
             * Constructs a new SnapshotPart.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotPart.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** SnapshotPart index. */
            index: number;

            /** SnapshotPart size. */
            size: number;

            /** SnapshotPart offset. */
            offset: number;

            /** No byte of it lies beyond `size`. */
            data: Uint8Array;

            /**
             * Encodes the specified SnapshotPart message. Does not implicitly {@link lol.v1.SnapshotPart.verify|verify} messages.
             * @param message SnapshotPart message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotPart.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotPart message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotPart & lol.v1.SnapshotPart.$Shape} SnapshotPart
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotPart & lol.v1.SnapshotPart.$Shape;
        }

        namespace SnapshotPart {

            /** Properties of a SnapshotPart. */
            interface $Properties {

                /** SnapshotPart index */
                index?: (number|null);

                /** SnapshotPart size */
                size?: (number|null);

                /** SnapshotPart offset */
                offset?: (number|null);

                /** No byte of it lies beyond `size`. */
                data?: (Uint8Array|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotPart. */
            type $Shape = lol.v1.SnapshotPart.$Properties;
        }

        /**
         * Properties of a ChangeMembershipRequest.
         * @deprecated Use lol.v1.ChangeMembershipRequest.$Properties instead.
         */
        interface IChangeMembershipRequest extends lol.v1.ChangeMembershipRequest.$Properties {
        }

        /**
         * Changes the membership atomically, and waits for completion. New voters catch up first. Served by the leader. It may
         * take minutes. After an unknown outcome, read the status: the next leader may finish the change.
         */
        class ChangeMembershipRequest {

            /**
             * Constructs a new ChangeMembershipRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ChangeMembershipRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ChangeMembershipRequest group. */
            group: string;

            /** At most 1,024. A node that does not know one of them rejects the request. */
            changes: lol.v1.MemberChange.$Properties[];

            /** If set, the current configuration must have this index. `NodeStatus.membership` has it. */
            expected?: (number|null);

            /** Does not wait for learners, and ignores unreachable voters. */
            force: boolean;

            /** Instead of the fields 2 to 4. A node that does not know it finds no change, and rejects the request. */
            addReplica?: (lol.v1.AddReplica.$Properties|null);

            /**
             * Encodes the specified ChangeMembershipRequest message. Does not implicitly {@link lol.v1.ChangeMembershipRequest.verify|verify} messages.
             * @param message ChangeMembershipRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ChangeMembershipRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ChangeMembershipRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ChangeMembershipRequest & lol.v1.ChangeMembershipRequest.$Shape} ChangeMembershipRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ChangeMembershipRequest & lol.v1.ChangeMembershipRequest.$Shape;
        }

        namespace ChangeMembershipRequest {

            /** Properties of a ChangeMembershipRequest. */
            interface $Properties {

                /** ChangeMembershipRequest group */
                group?: (string|null);

                /** At most 1,024. A node that does not know one of them rejects the request. */
                changes?: (lol.v1.MemberChange.$Properties[]|null);

                /** If set, the current configuration must have this index. `NodeStatus.membership` has it. */
                expected?: (number|null);

                /** Does not wait for learners, and ignores unreachable voters. */
                force?: (boolean|null);

                /** Instead of the fields 2 to 4. A node that does not know it finds no change, and rejects the request. */
                addReplica?: (lol.v1.AddReplica.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ChangeMembershipRequest. */
            type $Shape = {
              group?: string|null;
              changes?: lol.v1.MemberChange.$Shape[]|null;
              expected?: number|null;
              force?: boolean|null;
              addReplica?: lol.v1.AddReplica.$Shape|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of an AddReplica.
         * @deprecated Use lol.v1.AddReplica.$Properties instead.
         */
        interface IAddReplica extends lol.v1.AddReplica.$Properties {
        }

        /**
         * Adds a node as a learner that is meant to vote, with a replica number that the leader assigns. Does not wait for the
         * node. If it is a member already, the response has that member's number.
         */
        class AddReplica {

            /**
             * Constructs a new AddReplica.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AddReplica.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Without a replica number. */
            id: string;

            /** AddReplica address. */
            address: string;

            /** If set, the number is above this one. */
            after?: (number|null);

            /**
             * Encodes the specified AddReplica message. Does not implicitly {@link lol.v1.AddReplica.verify|verify} messages.
             * @param message AddReplica message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AddReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AddReplica message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AddReplica & lol.v1.AddReplica.$Shape} AddReplica
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AddReplica & lol.v1.AddReplica.$Shape;
        }

        namespace AddReplica {

            /** Properties of an AddReplica. */
            interface $Properties {

                /** Without a replica number. */
                id?: (string|null);

                /** AddReplica address */
                address?: (string|null);

                /** If set, the number is above this one. */
                after?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AddReplica. */
            type $Shape = lol.v1.AddReplica.$Properties;
        }

        /**
         * Properties of a MemberChange.
         * @deprecated Use lol.v1.MemberChange.$Properties instead.
         */
        interface IMemberChange extends lol.v1.MemberChange.$Properties {
        }

        /**
         * Ids are 1 to 63 letters, digits, "-" or "_", the first a letter or digit; addresses have 1 to 512 characters.
         * The id of a later replica has its number after "_-_": "n1_-_17".
         */
        class MemberChange {

            /**
             * Constructs a new MemberChange.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.MemberChange.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** MemberChange add. */
            add?: (lol.v1.AddMember.$Properties|null);

            /** MemberChange remove. */
            remove?: (lol.v1.RemoveMember.$Properties|null);

            /** MemberChange promote. */
            promote?: (lol.v1.PromoteMember.$Properties|null);

            /** MemberChange demote. */
            demote?: (lol.v1.DemoteMember.$Properties|null);

            /** MemberChange replace. */
            replace?: (lol.v1.ReplaceMember.$Properties|null);

            /** MemberChange renew. */
            renew?: (lol.v1.RenewMember.$Properties|null);

            /** MemberChange move. */
            move?: (lol.v1.MoveMember.$Properties|null);

            /** MemberChange prioritize. */
            prioritize?: (lol.v1.PrioritizeMember.$Properties|null);

            /** MemberChange change. */
            change?: ("add"|"remove"|"promote"|"demote"|"replace"|"renew"|"move"|"prioritize");

            /**
             * Encodes the specified MemberChange message. Does not implicitly {@link lol.v1.MemberChange.verify|verify} messages.
             * @param message MemberChange message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.MemberChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a MemberChange message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.MemberChange & lol.v1.MemberChange.$Shape} MemberChange
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.MemberChange & lol.v1.MemberChange.$Shape;
        }

        namespace MemberChange {

            /** Properties of a MemberChange. */
            interface $Properties {

                /** MemberChange add */
                add?: (lol.v1.AddMember.$Properties|null);

                /** MemberChange remove */
                remove?: (lol.v1.RemoveMember.$Properties|null);

                /** MemberChange promote */
                promote?: (lol.v1.PromoteMember.$Properties|null);

                /** MemberChange demote */
                demote?: (lol.v1.DemoteMember.$Properties|null);

                /** MemberChange replace */
                replace?: (lol.v1.ReplaceMember.$Properties|null);

                /** MemberChange renew */
                renew?: (lol.v1.RenewMember.$Properties|null);

                /** MemberChange move */
                move?: (lol.v1.MoveMember.$Properties|null);

                /** MemberChange prioritize */
                prioritize?: (lol.v1.PrioritizeMember.$Properties|null);

                /** MemberChange change */
                change?: ("add"|"remove"|"promote"|"demote"|"replace"|"renew"|"move"|"prioritize");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a MemberChange. */
            type $Shape = {
              add?: lol.v1.AddMember.$Shape|null;
              remove?: lol.v1.RemoveMember.$Shape|null;
              promote?: lol.v1.PromoteMember.$Shape|null;
              demote?: lol.v1.DemoteMember.$Shape|null;
              replace?: lol.v1.ReplaceMember.$Shape|null;
              renew?: lol.v1.RenewMember.$Shape|null;
              move?: lol.v1.MoveMember.$Shape|null;
              prioritize?: lol.v1.PrioritizeMember.$Shape|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ change?: undefined; add?: null; remove?: null; promote?: null; demote?: null; replace?: null; renew?: null; move?: null; prioritize?: null }|{ change?: "add"; add: lol.v1.AddMember.$Shape; remove?: null; promote?: null; demote?: null; replace?: null; renew?: null; move?: null; prioritize?: null }|{ change?: "remove"; add?: null; remove: lol.v1.RemoveMember.$Shape; promote?: null; demote?: null; replace?: null; renew?: null; move?: null; prioritize?: null }|{ change?: "promote"; add?: null; remove?: null; promote: lol.v1.PromoteMember.$Shape; demote?: null; replace?: null; renew?: null; move?: null; prioritize?: null }|{ change?: "demote"; add?: null; remove?: null; promote?: null; demote: lol.v1.DemoteMember.$Shape; replace?: null; renew?: null; move?: null; prioritize?: null }|{ change?: "replace"; add?: null; remove?: null; promote?: null; demote?: null; replace: lol.v1.ReplaceMember.$Shape; renew?: null; move?: null; prioritize?: null }|{ change?: "renew"; add?: null; remove?: null; promote?: null; demote?: null; replace?: null; renew: lol.v1.RenewMember.$Shape; move?: null; prioritize?: null }|{ change?: "move"; add?: null; remove?: null; promote?: null; demote?: null; replace?: null; renew?: null; move: lol.v1.MoveMember.$Shape; prioritize?: null }|{ change?: "prioritize"; add?: null; remove?: null; promote?: null; demote?: null; replace?: null; renew?: null; move?: null; prioritize: lol.v1.PrioritizeMember.$Shape })
            );
        }

        /**
         * Properties of an AddMember.
         * @deprecated Use lol.v1.AddMember.$Properties instead.
         */
        interface IAddMember extends lol.v1.AddMember.$Properties {
        }

        /** A new member, or a learner that becomes a voter. */
        class AddMember {

            /**
             * Constructs a new AddMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.AddMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** AddMember id. */
            id: string;

            /** AddMember address. */
            address: string;

            /** AddMember role. */
            role: lol.v1.PeerRole;

            /**
             * Encodes the specified AddMember message. Does not implicitly {@link lol.v1.AddMember.verify|verify} messages.
             * @param message AddMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.AddMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an AddMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.AddMember & lol.v1.AddMember.$Shape} AddMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.AddMember & lol.v1.AddMember.$Shape;
        }

        namespace AddMember {

            /** Properties of an AddMember. */
            interface $Properties {

                /** AddMember id */
                id?: (string|null);

                /** AddMember address */
                address?: (string|null);

                /** AddMember role */
                role?: (lol.v1.PeerRole|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an AddMember. */
            type $Shape = lol.v1.AddMember.$Properties;
        }

        /**
         * Properties of a RemoveMember.
         * @deprecated Use lol.v1.RemoveMember.$Properties instead.
         */
        interface IRemoveMember extends lol.v1.RemoveMember.$Properties {
        }

        /** Represents a RemoveMember. */
        class RemoveMember {

            /**
             * Constructs a new RemoveMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.RemoveMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** RemoveMember id. */
            id: string;

            /**
             * Encodes the specified RemoveMember message. Does not implicitly {@link lol.v1.RemoveMember.verify|verify} messages.
             * @param message RemoveMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.RemoveMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a RemoveMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.RemoveMember & lol.v1.RemoveMember.$Shape} RemoveMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.RemoveMember & lol.v1.RemoveMember.$Shape;
        }

        namespace RemoveMember {

            /** Properties of a RemoveMember. */
            interface $Properties {

                /** RemoveMember id */
                id?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a RemoveMember. */
            type $Shape = lol.v1.RemoveMember.$Properties;
        }

        /**
         * Properties of a PromoteMember.
         * @deprecated Use lol.v1.PromoteMember.$Properties instead.
         */
        interface IPromoteMember extends lol.v1.PromoteMember.$Properties {
        }

        /** A learner becomes a voter, once it has caught up. */
        class PromoteMember {

            /**
             * Constructs a new PromoteMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PromoteMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PromoteMember id. */
            id: string;

            /**
             * Encodes the specified PromoteMember message. Does not implicitly {@link lol.v1.PromoteMember.verify|verify} messages.
             * @param message PromoteMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PromoteMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PromoteMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PromoteMember & lol.v1.PromoteMember.$Shape} PromoteMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PromoteMember & lol.v1.PromoteMember.$Shape;
        }

        namespace PromoteMember {

            /** Properties of a PromoteMember. */
            interface $Properties {

                /** PromoteMember id */
                id?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PromoteMember. */
            type $Shape = lol.v1.PromoteMember.$Properties;
        }

        /**
         * Properties of a DemoteMember.
         * @deprecated Use lol.v1.DemoteMember.$Properties instead.
         */
        interface IDemoteMember extends lol.v1.DemoteMember.$Properties {
        }

        /** A voter becomes a learner. */
        class DemoteMember {

            /**
             * Constructs a new DemoteMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.DemoteMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** DemoteMember id. */
            id: string;

            /**
             * Encodes the specified DemoteMember message. Does not implicitly {@link lol.v1.DemoteMember.verify|verify} messages.
             * @param message DemoteMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.DemoteMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a DemoteMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.DemoteMember & lol.v1.DemoteMember.$Shape} DemoteMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.DemoteMember & lol.v1.DemoteMember.$Shape;
        }

        namespace DemoteMember {

            /** Properties of a DemoteMember. */
            interface $Properties {

                /** DemoteMember id */
                id?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a DemoteMember. */
            type $Shape = lol.v1.DemoteMember.$Properties;
        }

        /**
         * Properties of a ReplaceMember.
         * @deprecated Use lol.v1.ReplaceMember.$Properties instead.
         */
        interface IReplaceMember extends lol.v1.ReplaceMember.$Properties {
        }

        /** Another node replaces `id`, and inherits its role and priority. */
        class ReplaceMember {

            /**
             * Constructs a new ReplaceMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ReplaceMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ReplaceMember id. */
            id: string;

            /** ReplaceMember byId. */
            byId: string;

            /** ReplaceMember byAddress. */
            byAddress: string;

            /**
             * Encodes the specified ReplaceMember message. Does not implicitly {@link lol.v1.ReplaceMember.verify|verify} messages.
             * @param message ReplaceMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ReplaceMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ReplaceMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ReplaceMember & lol.v1.ReplaceMember.$Shape} ReplaceMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ReplaceMember & lol.v1.ReplaceMember.$Shape;
        }

        namespace ReplaceMember {

            /** Properties of a ReplaceMember. */
            interface $Properties {

                /** ReplaceMember id */
                id?: (string|null);

                /** ReplaceMember byId */
                byId?: (string|null);

                /** ReplaceMember byAddress */
                byAddress?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ReplaceMember. */
            type $Shape = lol.v1.ReplaceMember.$Properties;
        }

        /**
         * Properties of a RenewMember.
         * @deprecated Use lol.v1.RenewMember.$Properties instead.
         */
        interface IRenewMember extends lol.v1.RenewMember.$Properties {
        }

        /** The member comes back with another data directory, since the one that it is bound to is lost. */
        class RenewMember {

            /**
             * Constructs a new RenewMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.RenewMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** RenewMember id. */
            id: string;

            /**
             * Encodes the specified RenewMember message. Does not implicitly {@link lol.v1.RenewMember.verify|verify} messages.
             * @param message RenewMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.RenewMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a RenewMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.RenewMember & lol.v1.RenewMember.$Shape} RenewMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.RenewMember & lol.v1.RenewMember.$Shape;
        }

        namespace RenewMember {

            /** Properties of a RenewMember. */
            interface $Properties {

                /** RenewMember id */
                id?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a RenewMember. */
            type $Shape = lol.v1.RenewMember.$Properties;
        }

        /**
         * Properties of a MoveMember.
         * @deprecated Use lol.v1.MoveMember.$Properties instead.
         */
        interface IMoveMember extends lol.v1.MoveMember.$Properties {
        }

        /** Represents a MoveMember. */
        class MoveMember {

            /**
             * Constructs a new MoveMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.MoveMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** MoveMember id. */
            id: string;

            /** MoveMember address. */
            address: string;

            /**
             * Encodes the specified MoveMember message. Does not implicitly {@link lol.v1.MoveMember.verify|verify} messages.
             * @param message MoveMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.MoveMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a MoveMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.MoveMember & lol.v1.MoveMember.$Shape} MoveMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.MoveMember & lol.v1.MoveMember.$Shape;
        }

        namespace MoveMember {

            /** Properties of a MoveMember. */
            interface $Properties {

                /** MoveMember id */
                id?: (string|null);

                /** MoveMember address */
                address?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a MoveMember. */
            type $Shape = lol.v1.MoveMember.$Properties;
        }

        /**
         * Properties of a PrioritizeMember.
         * @deprecated Use lol.v1.PrioritizeMember.$Properties instead.
         */
        interface IPrioritizeMember extends lol.v1.PrioritizeMember.$Properties {
        }

        /** Represents a PrioritizeMember. */
        class PrioritizeMember {

            /**
             * Constructs a new PrioritizeMember.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PrioritizeMember.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PrioritizeMember id. */
            id: string;

            /** 0 to 1,000,000. */
            priority: number;

            /**
             * Encodes the specified PrioritizeMember message. Does not implicitly {@link lol.v1.PrioritizeMember.verify|verify} messages.
             * @param message PrioritizeMember message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PrioritizeMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PrioritizeMember message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PrioritizeMember & lol.v1.PrioritizeMember.$Shape} PrioritizeMember
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PrioritizeMember & lol.v1.PrioritizeMember.$Shape;
        }

        namespace PrioritizeMember {

            /** Properties of a PrioritizeMember. */
            interface $Properties {

                /** PrioritizeMember id */
                id?: (string|null);

                /** 0 to 1,000,000. */
                priority?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PrioritizeMember. */
            type $Shape = lol.v1.PrioritizeMember.$Properties;
        }

        /**
         * Properties of a ChangeMembershipResponse.
         * @deprecated Use lol.v1.ChangeMembershipResponse.$Properties instead.
         */
        interface IChangeMembershipResponse extends lol.v1.ChangeMembershipResponse.$Properties {
        }

        /** The configuration of the entry `index` is committed. */
        class ChangeMembershipResponse {

            /**
             * Constructs a new ChangeMembershipResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.ChangeMembershipResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** ChangeMembershipResponse index. */
            index: number;

            /** The number for `add_replica`. */
            replica: number;

            /**
             * Encodes the specified ChangeMembershipResponse message. Does not implicitly {@link lol.v1.ChangeMembershipResponse.verify|verify} messages.
             * @param message ChangeMembershipResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.ChangeMembershipResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a ChangeMembershipResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.ChangeMembershipResponse & lol.v1.ChangeMembershipResponse.$Shape} ChangeMembershipResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.ChangeMembershipResponse & lol.v1.ChangeMembershipResponse.$Shape;
        }

        namespace ChangeMembershipResponse {

            /** Properties of a ChangeMembershipResponse. */
            interface $Properties {

                /** ChangeMembershipResponse index */
                index?: (number|null);

                /** The number for `add_replica`. */
                replica?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a ChangeMembershipResponse. */
            type $Shape = lol.v1.ChangeMembershipResponse.$Properties;
        }

        /**
         * Properties of a TransferLeadershipRequest.
         * @deprecated Use lol.v1.TransferLeadershipRequest.$Properties instead.
         */
        interface ITransferLeadershipRequest extends lol.v1.TransferLeadershipRequest.$Properties {
        }

        /** Transfers leadership, and waits until the target leads. Served by the leader. New writes wait meanwhile. */
        class TransferLeadershipRequest {

            /**
             * Constructs a new TransferLeadershipRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TransferLeadershipRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TransferLeadershipRequest group. */
            group: string;

            /** Absent: the leader chooses the best voter. */
            target?: (string|null);

            /** All other replicas get the state of the target. The response comes at once, and names the old leader. */
            keep: boolean;

            /**
             * Encodes the specified TransferLeadershipRequest message. Does not implicitly {@link lol.v1.TransferLeadershipRequest.verify|verify} messages.
             * @param message TransferLeadershipRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TransferLeadershipRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TransferLeadershipRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TransferLeadershipRequest & lol.v1.TransferLeadershipRequest.$Shape} TransferLeadershipRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TransferLeadershipRequest & lol.v1.TransferLeadershipRequest.$Shape;
        }

        namespace TransferLeadershipRequest {

            /** Properties of a TransferLeadershipRequest. */
            interface $Properties {

                /** TransferLeadershipRequest group */
                group?: (string|null);

                /** Absent: the leader chooses the best voter. */
                target?: (string|null);

                /** All other replicas get the state of the target. The response comes at once, and names the old leader. */
                keep?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TransferLeadershipRequest. */
            type $Shape = lol.v1.TransferLeadershipRequest.$Properties;
        }

        /**
         * Properties of a TransferLeadershipResponse.
         * @deprecated Use lol.v1.TransferLeadershipResponse.$Properties instead.
         */
        interface ITransferLeadershipResponse extends lol.v1.TransferLeadershipResponse.$Properties {
        }

        /** Represents a TransferLeadershipResponse. */
        class TransferLeadershipResponse {

            /**
             * Constructs a new TransferLeadershipResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TransferLeadershipResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TransferLeadershipResponse leader. */
            leader: string;

            /** TransferLeadershipResponse term. */
            term: number;

            /**
             * Encodes the specified TransferLeadershipResponse message. Does not implicitly {@link lol.v1.TransferLeadershipResponse.verify|verify} messages.
             * @param message TransferLeadershipResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TransferLeadershipResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TransferLeadershipResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TransferLeadershipResponse & lol.v1.TransferLeadershipResponse.$Shape} TransferLeadershipResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TransferLeadershipResponse & lol.v1.TransferLeadershipResponse.$Shape;
        }

        namespace TransferLeadershipResponse {

            /** Properties of a TransferLeadershipResponse. */
            interface $Properties {

                /** TransferLeadershipResponse leader */
                leader?: (string|null);

                /** TransferLeadershipResponse term */
                term?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TransferLeadershipResponse. */
            type $Shape = lol.v1.TransferLeadershipResponse.$Properties;
        }

        /**
         * Properties of a TuneRequest.
         * @deprecated Use lol.v1.TuneRequest.$Properties instead.
         */
        interface ITuneRequest extends lol.v1.TuneRequest.$Properties {
        }

        /**
         * Changes settings atomically. Node settings apply to the receiving node until it restarts. Group settings (prefix
         * "group.") go through the leader's log. One request cannot mix both kinds. A request without settings only reads
         * them.
         */
        class TuneRequest {

            /**
             * Constructs a new TuneRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TuneRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** TuneRequest group. */
            group: string;

            /** At most 256, each name once. Only name and value are used. */
            settings: lol.v1.Setting.$Properties[];

            /** For group settings: if set, the current configuration must have this index. */
            expected?: (number|null);

            /**
             * Encodes the specified TuneRequest message. Does not implicitly {@link lol.v1.TuneRequest.verify|verify} messages.
             * @param message TuneRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TuneRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TuneRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TuneRequest & lol.v1.TuneRequest.$Shape} TuneRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TuneRequest & lol.v1.TuneRequest.$Shape;
        }

        namespace TuneRequest {

            /** Properties of a TuneRequest. */
            interface $Properties {

                /** TuneRequest group */
                group?: (string|null);

                /** At most 256, each name once. Only name and value are used. */
                settings?: (lol.v1.Setting.$Properties[]|null);

                /** For group settings: if set, the current configuration must have this index. */
                expected?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TuneRequest. */
            type $Shape = {
              group?: string|null;
              settings?: lol.v1.Setting.$Shape[]|null;
              expected?: number|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a Setting.
         * @deprecated Use lol.v1.Setting.$Properties instead.
         */
        interface ISetting extends lol.v1.Setting.$Properties {
        }

        /** Represents a Setting. */
        class Setting {

            /**
             * Constructs a new Setting.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Setting.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** 1 to 128 printable ASCII characters, such as "compaction.entries". */
            name: string;

            /** In the setting's unit. Infinity disables a limit; NaN is rejected. */
            number?: (number|null);

            /** At most 1,024 characters. */
            text?: (string|null);

            /** Setting flag. */
            flag?: (boolean|null);

            /** If false, the setting is fixed at node start or at cluster bootstrap. */
            tunable: boolean;

            /** The setting is replicated through the log. If false, it is local to the node. */
            group: boolean;

            /** Setting defaultNumber. */
            defaultNumber?: (number|null);

            /** Setting defaultText. */
            defaultText?: (string|null);

            /** Setting defaultFlag. */
            defaultFlag?: (boolean|null);

            /** The unit of a number: at most 128 printable ASCII characters, such as "bytes". */
            unit: string;

            /** The valid range of a number, inclusive. */
            min?: (number|null);

            /** Setting max. */
            max?: (number|null);

            /** The valid strings: at most 256. */
            choices: string[];

            /** Setting value. */
            value?: ("number"|"text"|"flag");

            /** The default value. This and the following fields are absent in requests, and if the node does not report them. */
            default_?: ("defaultNumber"|"defaultText"|"defaultFlag");

            /**
             * Encodes the specified Setting message. Does not implicitly {@link lol.v1.Setting.verify|verify} messages.
             * @param message Setting message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Setting.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Setting message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Setting & lol.v1.Setting.$Shape} Setting
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Setting & lol.v1.Setting.$Shape;
        }

        namespace Setting {

            /** Properties of a Setting. */
            interface $Properties {

                /** 1 to 128 printable ASCII characters, such as "compaction.entries". */
                name?: (string|null);

                /** In the setting's unit. Infinity disables a limit; NaN is rejected. */
                number?: (number|null);

                /** At most 1,024 characters. */
                text?: (string|null);

                /** Setting flag */
                flag?: (boolean|null);

                /** If false, the setting is fixed at node start or at cluster bootstrap. */
                tunable?: (boolean|null);

                /** The setting is replicated through the log. If false, it is local to the node. */
                group?: (boolean|null);

                /** Setting defaultNumber */
                defaultNumber?: (number|null);

                /** Setting defaultText */
                defaultText?: (string|null);

                /** Setting defaultFlag */
                defaultFlag?: (boolean|null);

                /** The unit of a number: at most 128 printable ASCII characters, such as "bytes". */
                unit?: (string|null);

                /** The valid range of a number, inclusive. */
                min?: (number|null);

                /** Setting max */
                max?: (number|null);

                /** The valid strings: at most 256. */
                choices?: (string[]|null);

                /** Setting value */
                value?: ("number"|"text"|"flag");

                /** The default value. This and the following fields are absent in requests, and if the node does not report them. */
                default?: ("defaultNumber"|"defaultText"|"defaultFlag");

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Narrowed shape of a Setting. */
            type $Shape = {
              name?: string|null;
              number?: number|null;
              text?: string|null;
              flag?: boolean|null;
              tunable?: boolean|null;
              group?: boolean|null;
              defaultNumber?: number|null;
              defaultText?: string|null;
              defaultFlag?: boolean|null;
              unit?: string|null;
              min?: number|null;
              max?: number|null;
              choices?: string[]|null;
              $unknowns?: Uint8Array[];
            } & (
              ({ value?: undefined; number?: null; text?: null; flag?: null }|{ value?: "number"; number: number; text?: null; flag?: null }|{ value?: "text"; number?: null; text: string; flag?: null }|{ value?: "flag"; number?: null; text?: null; flag: boolean })
            ) & (
              ({ "default"?: undefined; defaultNumber?: null; defaultText?: null; defaultFlag?: null }|{ "default"?: "defaultNumber"; defaultNumber: number; defaultText?: null; defaultFlag?: null }|{ "default"?: "defaultText"; defaultNumber?: null; defaultText: string; defaultFlag?: null }|{ "default"?: "defaultFlag"; defaultNumber?: null; defaultText?: null; defaultFlag: boolean })
            );
        }

        /**
         * Properties of a TuneResponse.
         * @deprecated Use lol.v1.TuneResponse.$Properties instead.
         */
        interface ITuneResponse extends lol.v1.TuneResponse.$Properties {
        }

        /** All settings, as they are now. */
        class TuneResponse {

            /**
             * Constructs a new TuneResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.TuneResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** At most 256, each name once. */
            settings: lol.v1.Setting.$Properties[];

            /**
             * Encodes the specified TuneResponse message. Does not implicitly {@link lol.v1.TuneResponse.verify|verify} messages.
             * @param message TuneResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.TuneResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a TuneResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.TuneResponse & lol.v1.TuneResponse.$Shape} TuneResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.TuneResponse & lol.v1.TuneResponse.$Shape;
        }

        namespace TuneResponse {

            /** Properties of a TuneResponse. */
            interface $Properties {

                /** At most 256, each name once. */
                settings?: (lol.v1.Setting.$Properties[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a TuneResponse. */
            type $Shape = {
              settings?: lol.v1.Setting.$Shape[]|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a RaiseClusterVersionRequest.
         * @deprecated Use lol.v1.RaiseClusterVersionRequest.$Properties instead.
         */
        interface IRaiseClusterVersionRequest extends lol.v1.RaiseClusterVersionRequest.$Properties {
        }

        /**
         * Raises the cluster version irreversibly. Served by the leader. Every member must be connected, and support the
         * version. Requesting the current version is not an error.
         */
        class RaiseClusterVersionRequest {

            /**
             * Constructs a new RaiseClusterVersionRequest.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.RaiseClusterVersionRequest.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** RaiseClusterVersionRequest group. */
            group: string;

            /** 1 to 2^31 - 1. */
            version: number;

            /** If set, the current configuration must have this index. */
            expected?: (number|null);

            /**
             * Encodes the specified RaiseClusterVersionRequest message. Does not implicitly {@link lol.v1.RaiseClusterVersionRequest.verify|verify} messages.
             * @param message RaiseClusterVersionRequest message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.RaiseClusterVersionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a RaiseClusterVersionRequest message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.RaiseClusterVersionRequest & lol.v1.RaiseClusterVersionRequest.$Shape} RaiseClusterVersionRequest
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.RaiseClusterVersionRequest & lol.v1.RaiseClusterVersionRequest.$Shape;
        }

        namespace RaiseClusterVersionRequest {

            /** Properties of a RaiseClusterVersionRequest. */
            interface $Properties {

                /** RaiseClusterVersionRequest group */
                group?: (string|null);

                /** 1 to 2^31 - 1. */
                version?: (number|null);

                /** If set, the current configuration must have this index. */
                expected?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a RaiseClusterVersionRequest. */
            type $Shape = lol.v1.RaiseClusterVersionRequest.$Properties;
        }

        /**
         * Properties of a RaiseClusterVersionResponse.
         * @deprecated Use lol.v1.RaiseClusterVersionResponse.$Properties instead.
         */
        interface IRaiseClusterVersionResponse extends lol.v1.RaiseClusterVersionResponse.$Properties {
        }

        /** The configuration of the entry `index` is committed. */
        class RaiseClusterVersionResponse {

            /**
             * Constructs a new RaiseClusterVersionResponse.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.RaiseClusterVersionResponse.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** RaiseClusterVersionResponse index. */
            index: number;

            /**
             * Encodes the specified RaiseClusterVersionResponse message. Does not implicitly {@link lol.v1.RaiseClusterVersionResponse.verify|verify} messages.
             * @param message RaiseClusterVersionResponse message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.RaiseClusterVersionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a RaiseClusterVersionResponse message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.RaiseClusterVersionResponse & lol.v1.RaiseClusterVersionResponse.$Shape} RaiseClusterVersionResponse
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.RaiseClusterVersionResponse & lol.v1.RaiseClusterVersionResponse.$Shape;
        }

        namespace RaiseClusterVersionResponse {

            /** Properties of a RaiseClusterVersionResponse. */
            interface $Properties {

                /** RaiseClusterVersionResponse index */
                index?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a RaiseClusterVersionResponse. */
            type $Shape = lol.v1.RaiseClusterVersionResponse.$Properties;
        }

        /** SnapshotActivity enum. */
        enum SnapshotActivity {

            /** SNAPSHOT_ACTIVITY_UNSPECIFIED value */
            SNAPSHOT_ACTIVITY_UNSPECIFIED = 0,

            /** SNAPSHOT_ACTIVITY_IDLE value */
            SNAPSHOT_ACTIVITY_IDLE = 1,

            /** SNAPSHOT_ACTIVITY_TAKING value */
            SNAPSHOT_ACTIVITY_TAKING = 2,

            /** SNAPSHOT_ACTIVITY_FETCHING value */
            SNAPSHOT_ACTIVITY_FETCHING = 3,

            /** SNAPSHOT_ACTIVITY_INSTALLING value */
            SNAPSHOT_ACTIVITY_INSTALLING = 4,

            /** The recorded snapshot is unreadable, and the app has no state until another arrives. */
            SNAPSHOT_ACTIVITY_UNREADABLE = 5
        }

        /**
         * Properties of a SnapshotStatus.
         * @deprecated Use lol.v1.SnapshotStatus.$Properties instead.
         */
        interface ISnapshotStatus extends lol.v1.SnapshotStatus.$Properties {
        }

        /** A node's snapshot state. */
        class SnapshotStatus {

            /**
             * Constructs a new SnapshotStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.SnapshotStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Size of the newest snapshot in bytes; 0 if there is none. */
            size: number;

            /** SnapshotStatus activity. */
            activity: lol.v1.SnapshotActivity;

            /** While fetching: bytes received, out of `total`. */
            received: number;

            /** SnapshotStatus total. */
            total: number;

            /** Why the last snapshot attempt failed. Human-readable, at most 4,096 bytes of UTF-8. */
            failure?: (string|null);

            /** A replica waits for that snapshot: this node could not fetch it, or could not make it for a follower. */
            blocksReplica: boolean;

            /**
             * Encodes the specified SnapshotStatus message. Does not implicitly {@link lol.v1.SnapshotStatus.verify|verify} messages.
             * @param message SnapshotStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.SnapshotStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a SnapshotStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.SnapshotStatus & lol.v1.SnapshotStatus.$Shape} SnapshotStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.SnapshotStatus & lol.v1.SnapshotStatus.$Shape;
        }

        namespace SnapshotStatus {

            /** Properties of a SnapshotStatus. */
            interface $Properties {

                /** Size of the newest snapshot in bytes; 0 if there is none. */
                size?: (number|null);

                /** SnapshotStatus activity */
                activity?: (lol.v1.SnapshotActivity|null);

                /** While fetching: bytes received, out of `total`. */
                received?: (number|null);

                /** SnapshotStatus total */
                total?: (number|null);

                /** Why the last snapshot attempt failed. Human-readable, at most 4,096 bytes of UTF-8. */
                failure?: (string|null);

                /** A replica waits for that snapshot: this node could not fetch it, or could not make it for a follower. */
                blocksReplica?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a SnapshotStatus. */
            type $Shape = lol.v1.SnapshotStatus.$Properties;
        }

        /** NodeRole enum. */
        enum NodeRole {

            /** NODE_ROLE_UNSPECIFIED value */
            NODE_ROLE_UNSPECIFIED = 0,

            /** NODE_ROLE_FOLLOWER value */
            NODE_ROLE_FOLLOWER = 1,

            /** NODE_ROLE_PRE_CANDIDATE value */
            NODE_ROLE_PRE_CANDIDATE = 2,

            /** NODE_ROLE_CANDIDATE value */
            NODE_ROLE_CANDIDATE = 3,

            /** NODE_ROLE_LEADER value */
            NODE_ROLE_LEADER = 4
        }

        /**
         * Properties of a NodeStatus.
         * @deprecated Use lol.v1.NodeStatus.$Properties instead.
         */
        interface INodeStatus extends lol.v1.NodeStatus.$Properties {
        }

        /** A node's view of one group. */
        class NodeStatus {

            /**
             * Constructs a new NodeStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.NodeStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** NodeStatus group. */
            group: string;

            /** NodeStatus id. */
            id: string;

            /** NodeStatus clusterId. */
            clusterId: string;

            /** NodeStatus storeId. */
            storeId: string;

            /** NodeStatus role. */
            role: lol.v1.NodeRole;

            /** NodeStatus term. */
            term: number;

            /** Absent if none is known. */
            leader?: (string|null);

            /** NodeStatus leaderAddress. */
            leaderAddress?: (string|null);

            /** NodeStatus commitIndex. */
            commitIndex: number;

            /** NodeStatus appliedIndex. */
            appliedIndex: number;

            /** NodeStatus firstIndex. */
            firstIndex: number;

            /** NodeStatus lastIndex. */
            lastIndex: number;

            /** NodeStatus lastTerm. */
            lastTerm: number;

            /** The last index that is synced to the node's own log. */
            durableIndex: number;

            /** NodeStatus snapshotIndex. */
            snapshotIndex: number;

            /** NodeStatus clusterVersion. */
            clusterVersion: number;

            /** The failure detector's suspicion of the leader. Absent at the leader, or if no leader is known. */
            phi?: (number|null);

            /** At most 1,024. */
            peers: lol.v1.PeerStatus.$Properties[];

            /** Why the group has stopped on this node, human-readable, at most 4,096 bytes of UTF-8; absent while it runs. */
            failure?: (string|null);

            /** Absent if there is no snapshot and no snapshot activity. */
            snapshot?: (lol.v1.SnapshotStatus.$Properties|null);

            /** The configuration in effect. Absent: the node knows none yet. */
            membership?: (lol.v1.MembershipStatus.$Properties|null);

            /** This and the following fields are absent if the node does not report them. */
            build?: (lol.v1.BuildStatus.$Properties|null);

            /** Milliseconds since the group began on this node. */
            uptime?: (number|null);

            /** NodeStatus pending. */
            pending?: (lol.v1.PendingStatus.$Properties|null);

            /** NodeStatus disk. */
            disk?: (lol.v1.DiskStatus.$Properties|null);

            /** Settings that differ from their defaults, with name and value only; at most 256. */
            settings: lol.v1.Setting.$Properties[];

            /** Absent unless the replica on this node differs from others, or from its own log. */
            divergence?: (lol.v1.DivergenceStatus.$Properties|null);

            /** The failed checks of the host; at most 256. */
            problems: lol.v1.HostProblem.$Properties[];

            /** The host's clock, in milliseconds since 1970. */
            date?: (number|null);

            /** Absent without continuous backup. */
            backup?: (lol.v1.BackupStatus.$Properties|null);

            /** Whether the node passes its readiness checks. Absent if it does not report that. */
            ready?: (boolean|null);

            /** Only for a declared app that logs changes. */
            lastMigration?: (lol.v1.LastMigration.$Properties|null);

            /** How many groups the host runs, if several. */
            groupCount?: (number|null);

            /** The version of the app that is in force, and the one that the node's build states. */
            appVersion: number;

            /** NodeStatus statedAppVersion. */
            statedAppVersion: number;

            /**
             * Encodes the specified NodeStatus message. Does not implicitly {@link lol.v1.NodeStatus.verify|verify} messages.
             * @param message NodeStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.NodeStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a NodeStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.NodeStatus & lol.v1.NodeStatus.$Shape} NodeStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.NodeStatus & lol.v1.NodeStatus.$Shape;
        }

        namespace NodeStatus {

            /** Properties of a NodeStatus. */
            interface $Properties {

                /** NodeStatus group */
                group?: (string|null);

                /** NodeStatus id */
                id?: (string|null);

                /** NodeStatus clusterId */
                clusterId?: (string|null);

                /** NodeStatus storeId */
                storeId?: (string|null);

                /** NodeStatus role */
                role?: (lol.v1.NodeRole|null);

                /** NodeStatus term */
                term?: (number|null);

                /** Absent if none is known. */
                leader?: (string|null);

                /** NodeStatus leaderAddress */
                leaderAddress?: (string|null);

                /** NodeStatus commitIndex */
                commitIndex?: (number|null);

                /** NodeStatus appliedIndex */
                appliedIndex?: (number|null);

                /** NodeStatus firstIndex */
                firstIndex?: (number|null);

                /** NodeStatus lastIndex */
                lastIndex?: (number|null);

                /** NodeStatus lastTerm */
                lastTerm?: (number|null);

                /** The last index that is synced to the node's own log. */
                durableIndex?: (number|null);

                /** NodeStatus snapshotIndex */
                snapshotIndex?: (number|null);

                /** NodeStatus clusterVersion */
                clusterVersion?: (number|null);

                /** The failure detector's suspicion of the leader. Absent at the leader, or if no leader is known. */
                phi?: (number|null);

                /** At most 1,024. */
                peers?: (lol.v1.PeerStatus.$Properties[]|null);

                /** Why the group has stopped on this node, human-readable, at most 4,096 bytes of UTF-8; absent while it runs. */
                failure?: (string|null);

                /** Absent if there is no snapshot and no snapshot activity. */
                snapshot?: (lol.v1.SnapshotStatus.$Properties|null);

                /** The configuration in effect. Absent: the node knows none yet. */
                membership?: (lol.v1.MembershipStatus.$Properties|null);

                /** This and the following fields are absent if the node does not report them. */
                build?: (lol.v1.BuildStatus.$Properties|null);

                /** Milliseconds since the group began on this node. */
                uptime?: (number|null);

                /** NodeStatus pending */
                pending?: (lol.v1.PendingStatus.$Properties|null);

                /** NodeStatus disk */
                disk?: (lol.v1.DiskStatus.$Properties|null);

                /** Settings that differ from their defaults, with name and value only; at most 256. */
                settings?: (lol.v1.Setting.$Properties[]|null);

                /** Absent unless the replica on this node differs from others, or from its own log. */
                divergence?: (lol.v1.DivergenceStatus.$Properties|null);

                /** The failed checks of the host; at most 256. */
                problems?: (lol.v1.HostProblem.$Properties[]|null);

                /** The host's clock, in milliseconds since 1970. */
                date?: (number|null);

                /** Absent without continuous backup. */
                backup?: (lol.v1.BackupStatus.$Properties|null);

                /** Whether the node passes its readiness checks. Absent if it does not report that. */
                ready?: (boolean|null);

                /** Only for a declared app that logs changes. */
                lastMigration?: (lol.v1.LastMigration.$Properties|null);

                /** How many groups the host runs, if several. */
                groupCount?: (number|null);

                /** The version of the app that is in force, and the one that the node's build states. */
                appVersion?: (number|null);

                /** NodeStatus statedAppVersion */
                statedAppVersion?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a NodeStatus. */
            type $Shape = {
              group?: string|null;
              id?: string|null;
              clusterId?: string|null;
              storeId?: string|null;
              role?: lol.v1.NodeRole|null;
              term?: number|null;
              leader?: string|null;
              leaderAddress?: string|null;
              commitIndex?: number|null;
              appliedIndex?: number|null;
              firstIndex?: number|null;
              lastIndex?: number|null;
              lastTerm?: number|null;
              durableIndex?: number|null;
              snapshotIndex?: number|null;
              clusterVersion?: number|null;
              phi?: number|null;
              peers?: lol.v1.PeerStatus.$Shape[]|null;
              failure?: string|null;
              snapshot?: lol.v1.SnapshotStatus.$Shape|null;
              membership?: lol.v1.MembershipStatus.$Shape|null;
              build?: lol.v1.BuildStatus.$Shape|null;
              uptime?: number|null;
              pending?: lol.v1.PendingStatus.$Shape|null;
              disk?: lol.v1.DiskStatus.$Shape|null;
              settings?: lol.v1.Setting.$Shape[]|null;
              divergence?: lol.v1.DivergenceStatus.$Shape|null;
              problems?: lol.v1.HostProblem.$Shape[]|null;
              date?: number|null;
              backup?: lol.v1.BackupStatus.$Shape|null;
              ready?: boolean|null;
              lastMigration?: lol.v1.LastMigration.$Shape|null;
              groupCount?: number|null;
              appVersion?: number|null;
              statedAppVersion?: number|null;
              $unknowns?: Uint8Array[];
            };
        }

        /**
         * Properties of a LastMigration.
         * @deprecated Use lol.v1.LastMigration.$Properties instead.
         */
        interface ILastMigration extends lol.v1.LastMigration.$Properties {
        }

        /** The last migration that the node's build declares. */
        class LastMigration {

            /**
             * Constructs a new LastMigration.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.LastMigration.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Empty if the build has none. */
            name: string;

            /** Of the build's migrations together: applied, pending, running, failed or conflict. Later builds may add others. */
            state: string;

            /**
             * Encodes the specified LastMigration message. Does not implicitly {@link lol.v1.LastMigration.verify|verify} messages.
             * @param message LastMigration message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.LastMigration.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a LastMigration message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.LastMigration & lol.v1.LastMigration.$Shape} LastMigration
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.LastMigration & lol.v1.LastMigration.$Shape;
        }

        namespace LastMigration {

            /** Properties of a LastMigration. */
            interface $Properties {

                /** Empty if the build has none. */
                name?: (string|null);

                /** Of the build's migrations together: applied, pending, running, failed or conflict. Later builds may add others. */
                state?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a LastMigration. */
            type $Shape = lol.v1.LastMigration.$Properties;
        }

        /**
         * Properties of a HostProblem.
         * @deprecated Use lol.v1.HostProblem.$Properties instead.
         */
        interface IHostProblem extends lol.v1.HostProblem.$Properties {
        }

        /** Represents a HostProblem. */
        class HostProblem {

            /**
             * Constructs a new HostProblem.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.HostProblem.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** HostProblem name. */
            name: string;

            /** Only for people. */
            text: string;

            /** Builds before 0.3 leave out this field and the following ones. */
            kind: string;

            /** True for an error, false for a warning. */
            failing?: (boolean|null);

            /** The members to which the host cannot connect because of it. */
            peers: string[];

            /**
             * Encodes the specified HostProblem message. Does not implicitly {@link lol.v1.HostProblem.verify|verify} messages.
             * @param message HostProblem message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.HostProblem.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a HostProblem message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.HostProblem & lol.v1.HostProblem.$Shape} HostProblem
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.HostProblem & lol.v1.HostProblem.$Shape;
        }

        namespace HostProblem {

            /** Properties of a HostProblem. */
            interface $Properties {

                /** HostProblem name */
                name?: (string|null);

                /** Only for people. */
                text?: (string|null);

                /** Builds before 0.3 leave out this field and the following ones. */
                kind?: (string|null);

                /** True for an error, false for a warning. */
                failing?: (boolean|null);

                /** The members to which the host cannot connect because of it. */
                peers?: (string[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a HostProblem. */
            type $Shape = lol.v1.HostProblem.$Properties;
        }

        /**
         * Properties of a BackupStatus.
         * @deprecated Use lol.v1.BackupStatus.$Properties instead.
         */
        interface IBackupStatus extends lol.v1.BackupStatus.$Properties {
        }

        /** Represents a BackupStatus. */
        class BackupStatus {

            /**
             * Constructs a new BackupStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.BackupStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Milliseconds since the latest moment whose state can be restored. Only at the node that writes the archive. */
            age?: (number|null);

            /** With groups beside main: milliseconds since the oldest of their newest backups. */
            groupsAge?: (number|null);

            /** Whether the node saves the groups beside main while it leads that. */
            savesGroups?: (boolean|null);

            /**
             * Encodes the specified BackupStatus message. Does not implicitly {@link lol.v1.BackupStatus.verify|verify} messages.
             * @param message BackupStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.BackupStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a BackupStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.BackupStatus & lol.v1.BackupStatus.$Shape} BackupStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.BackupStatus & lol.v1.BackupStatus.$Shape;
        }

        namespace BackupStatus {

            /** Properties of a BackupStatus. */
            interface $Properties {

                /** Milliseconds since the latest moment whose state can be restored. Only at the node that writes the archive. */
                age?: (number|null);

                /** With groups beside main: milliseconds since the oldest of their newest backups. */
                groupsAge?: (number|null);

                /** Whether the node saves the groups beside main while it leads that. */
                savesGroups?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a BackupStatus. */
            type $Shape = lol.v1.BackupStatus.$Properties;
        }

        /**
         * Properties of a DivergenceStatus.
         * @deprecated Use lol.v1.DivergenceStatus.$Properties instead.
         */
        interface IDivergenceStatus extends lol.v1.DivergenceStatus.$Properties {
        }

        /** Represents a DivergenceStatus. */
        class DivergenceStatus {

            /**
             * Constructs a new DivergenceStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.DivergenceStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The first index at which the replicas may differ. */
            index: number;

            /** The node has stopped serving, and waits for the snapshot of a peer or for "raftctl keep". */
            repairing: boolean;

            /** Human-readable, at most 4,096 bytes of UTF-8. */
            message: string;

            /**
             * Encodes the specified DivergenceStatus message. Does not implicitly {@link lol.v1.DivergenceStatus.verify|verify} messages.
             * @param message DivergenceStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.DivergenceStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a DivergenceStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.DivergenceStatus & lol.v1.DivergenceStatus.$Shape} DivergenceStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.DivergenceStatus & lol.v1.DivergenceStatus.$Shape;
        }

        namespace DivergenceStatus {

            /** Properties of a DivergenceStatus. */
            interface $Properties {

                /** The first index at which the replicas may differ. */
                index?: (number|null);

                /** The node has stopped serving, and waits for the snapshot of a peer or for "raftctl keep". */
                repairing?: (boolean|null);

                /** Human-readable, at most 4,096 bytes of UTF-8. */
                message?: (string|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a DivergenceStatus. */
            type $Shape = lol.v1.DivergenceStatus.$Properties;
        }

        /**
         * Properties of a VersionRange.
         * @deprecated Use lol.v1.VersionRange.$Properties instead.
         */
        interface IVersionRange extends lol.v1.VersionRange.$Properties {
        }

        /** Cluster versions, inclusive, 1 to 2^31 - 1. */
        class VersionRange {

            /**
             * Constructs a new VersionRange.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.VersionRange.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** VersionRange min. */
            min: number;

            /** VersionRange max. */
            max: number;

            /**
             * Encodes the specified VersionRange message. Does not implicitly {@link lol.v1.VersionRange.verify|verify} messages.
             * @param message VersionRange message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.VersionRange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a VersionRange message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.VersionRange & lol.v1.VersionRange.$Shape} VersionRange
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.VersionRange & lol.v1.VersionRange.$Shape;
        }

        namespace VersionRange {

            /** Properties of a VersionRange. */
            interface $Properties {

                /** VersionRange min */
                min?: (number|null);

                /** VersionRange max */
                max?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a VersionRange. */
            type $Shape = lol.v1.VersionRange.$Properties;
        }

        /**
         * Properties of a BuildStatus.
         * @deprecated Use lol.v1.BuildStatus.$Properties instead.
         */
        interface IBuildStatus extends lol.v1.BuildStatus.$Properties {
        }

        /** Represents a BuildStatus. */
        class BuildStatus {

            /**
             * Constructs a new BuildStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.BuildStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** The package version, for display: at most 128 printable ASCII characters. */
            version: string;

            /** The cluster versions that the build supports. */
            versions?: (lol.v1.VersionRange.$Properties|null);

            /**
             * Encodes the specified BuildStatus message. Does not implicitly {@link lol.v1.BuildStatus.verify|verify} messages.
             * @param message BuildStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.BuildStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a BuildStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.BuildStatus & lol.v1.BuildStatus.$Shape} BuildStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.BuildStatus & lol.v1.BuildStatus.$Shape;
        }

        namespace BuildStatus {

            /** Properties of a BuildStatus. */
            interface $Properties {

                /** The package version, for display: at most 128 printable ASCII characters. */
                version?: (string|null);

                /** The cluster versions that the build supports. */
                versions?: (lol.v1.VersionRange.$Properties|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a BuildStatus. */
            type $Shape = lol.v1.BuildStatus.$Properties;
        }

        /**
         * Properties of a PendingStatus.
         * @deprecated Use lol.v1.PendingStatus.$Properties instead.
         */
        interface IPendingStatus extends lol.v1.PendingStatus.$Properties {
        }

        /** Calls of the group on the node that are not settled. */
        class PendingStatus {

            /**
             * Constructs a new PendingStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PendingStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PendingStatus writes. */
            writes: number;

            /** PendingStatus writeBytes. */
            writeBytes: number;

            /** PendingStatus reads. */
            reads: number;

            /** At the leader: bytes that are appended and not committed. */
            uncommittedBytes: number;

            /**
             * Encodes the specified PendingStatus message. Does not implicitly {@link lol.v1.PendingStatus.verify|verify} messages.
             * @param message PendingStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PendingStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PendingStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PendingStatus & lol.v1.PendingStatus.$Shape} PendingStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PendingStatus & lol.v1.PendingStatus.$Shape;
        }

        namespace PendingStatus {

            /** Properties of a PendingStatus. */
            interface $Properties {

                /** PendingStatus writes */
                writes?: (number|null);

                /** PendingStatus writeBytes */
                writeBytes?: (number|null);

                /** PendingStatus reads */
                reads?: (number|null);

                /** At the leader: bytes that are appended and not committed. */
                uncommittedBytes?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PendingStatus. */
            type $Shape = lol.v1.PendingStatus.$Properties;
        }

        /** DiskState enum. */
        enum DiskState {

            /** DISK_STATE_UNSPECIFIED value */
            DISK_STATE_UNSPECIFIED = 0,

            /** DISK_STATE_OK value */
            DISK_STATE_OK = 1,

            /** A write has been in progress for longer than half an election timeout. */
            DISK_STATE_SLOW = 2,

            /** There is no free space for entries. */
            DISK_STATE_FULL = 3
        }

        /**
         * Properties of a DiskStatus.
         * @deprecated Use lol.v1.DiskStatus.$Properties instead.
         */
        interface IDiskStatus extends lol.v1.DiskStatus.$Properties {
        }

        /** Represents a DiskStatus. */
        class DiskStatus {

            /**
             * Constructs a new DiskStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.DiskStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** DiskStatus state. */
            state: lol.v1.DiskState;

            /** The number of the group's writes that are not durable yet, and the age of the oldest in milliseconds. */
            pendingWrites: number;

            /** DiskStatus oldest. */
            oldest: number;

            /**
             * Encodes the specified DiskStatus message. Does not implicitly {@link lol.v1.DiskStatus.verify|verify} messages.
             * @param message DiskStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.DiskStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a DiskStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.DiskStatus & lol.v1.DiskStatus.$Shape} DiskStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.DiskStatus & lol.v1.DiskStatus.$Shape;
        }

        namespace DiskStatus {

            /** Properties of a DiskStatus. */
            interface $Properties {

                /** DiskStatus state */
                state?: (lol.v1.DiskState|null);

                /** The number of the group's writes that are not durable yet, and the age of the oldest in milliseconds. */
                pendingWrites?: (number|null);

                /** DiskStatus oldest */
                oldest?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a DiskStatus. */
            type $Shape = lol.v1.DiskStatus.$Properties;
        }

        /**
         * In joint consensus, INCOMING votes only in the new configuration, OUTGOING only in the old one, and a voter in
         * both.
         */
        enum MemberRole {

            /** MEMBER_ROLE_UNSPECIFIED value */
            MEMBER_ROLE_UNSPECIFIED = 0,

            /** MEMBER_ROLE_VOTER value */
            MEMBER_ROLE_VOTER = 1,

            /** MEMBER_ROLE_INCOMING value */
            MEMBER_ROLE_INCOMING = 2,

            /** MEMBER_ROLE_OUTGOING value */
            MEMBER_ROLE_OUTGOING = 3,

            /** MEMBER_ROLE_LEARNER value */
            MEMBER_ROLE_LEARNER = 4
        }

        /**
         * Properties of a MemberStatus.
         * @deprecated Use lol.v1.MemberStatus.$Properties instead.
         */
        interface IMemberStatus extends lol.v1.MemberStatus.$Properties {
        }

        /** Represents a MemberStatus. */
        class MemberStatus {

            /**
             * Constructs a new MemberStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.MemberStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** MemberStatus id. */
            id: string;

            /** MemberStatus address. */
            address: string;

            /** MemberStatus role. */
            role: lol.v1.MemberRole;

            /** The store that the id is bound to: 32 hexadecimal digits; absent until a leader has met it. */
            store?: (string|null);

            /** 0 to 1,000,000. */
            priority: number;

            /** A learner that is meant to vote. */
            promoting: boolean;

            /**
             * Encodes the specified MemberStatus message. Does not implicitly {@link lol.v1.MemberStatus.verify|verify} messages.
             * @param message MemberStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.MemberStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a MemberStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.MemberStatus & lol.v1.MemberStatus.$Shape} MemberStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.MemberStatus & lol.v1.MemberStatus.$Shape;
        }

        namespace MemberStatus {

            /** Properties of a MemberStatus. */
            interface $Properties {

                /** MemberStatus id */
                id?: (string|null);

                /** MemberStatus address */
                address?: (string|null);

                /** MemberStatus role */
                role?: (lol.v1.MemberRole|null);

                /** The store that the id is bound to: 32 hexadecimal digits; absent until a leader has met it. */
                store?: (string|null);

                /** 0 to 1,000,000. */
                priority?: (number|null);

                /** A learner that is meant to vote. */
                promoting?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a MemberStatus. */
            type $Shape = lol.v1.MemberStatus.$Properties;
        }

        /**
         * Properties of a MembershipStatus.
         * @deprecated Use lol.v1.MembershipStatus.$Properties instead.
         */
        interface IMembershipStatus extends lol.v1.MembershipStatus.$Properties {
        }

        /** Represents a MembershipStatus. */
        class MembershipStatus {

            /**
             * Constructs a new MembershipStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.MembershipStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Index of the configuration entry. */
            index: number;

            /** MembershipStatus committed. */
            committed: boolean;

            /** MembershipStatus joint. */
            joint: boolean;

            /** At most 1,024, like the following lists. */
            members: lol.v1.MemberStatus.$Properties[];

            /** At the leader: the members that must catch up before the current change can continue. */
            catchingUp: lol.v1.CatchUpStatus.$Properties[];

            /**
             * Encodes the specified MembershipStatus message. Does not implicitly {@link lol.v1.MembershipStatus.verify|verify} messages.
             * @param message MembershipStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.MembershipStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a MembershipStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.MembershipStatus & lol.v1.MembershipStatus.$Shape} MembershipStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.MembershipStatus & lol.v1.MembershipStatus.$Shape;
        }

        namespace MembershipStatus {

            /** Properties of a MembershipStatus. */
            interface $Properties {

                /** Index of the configuration entry. */
                index?: (number|null);

                /** MembershipStatus committed */
                committed?: (boolean|null);

                /** MembershipStatus joint */
                joint?: (boolean|null);

                /** At most 1,024, like the following lists. */
                members?: (lol.v1.MemberStatus.$Properties[]|null);

                /** At the leader: the members that must catch up before the current change can continue. */
                catchingUp?: (lol.v1.CatchUpStatus.$Properties[]|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a MembershipStatus. */
            type $Shape = lol.v1.MembershipStatus.$Properties;
        }

        /**
         * Properties of a CatchUpStatus.
         * @deprecated Use lol.v1.CatchUpStatus.$Properties instead.
         */
        interface ICatchUpStatus extends lol.v1.CatchUpStatus.$Properties {
        }

        /** A learner that is catching up for promotion. It has the log up to `match_index`, and this round ends at `target`. */
        class CatchUpStatus {

            /**
             * Constructs a new CatchUpStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.CatchUpStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** CatchUpStatus id. */
            id: string;

            /** CatchUpStatus matchIndex. */
            matchIndex: number;

            /** CatchUpStatus target. */
            target: number;

            /** CatchUpStatus round. */
            round: number;

            /**
             * Encodes the specified CatchUpStatus message. Does not implicitly {@link lol.v1.CatchUpStatus.verify|verify} messages.
             * @param message CatchUpStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.CatchUpStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a CatchUpStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.CatchUpStatus & lol.v1.CatchUpStatus.$Shape} CatchUpStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.CatchUpStatus & lol.v1.CatchUpStatus.$Shape;
        }

        namespace CatchUpStatus {

            /** Properties of a CatchUpStatus. */
            interface $Properties {

                /** CatchUpStatus id */
                id?: (string|null);

                /** CatchUpStatus matchIndex */
                matchIndex?: (number|null);

                /** CatchUpStatus target */
                target?: (number|null);

                /** CatchUpStatus round */
                round?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a CatchUpStatus. */
            type $Shape = lol.v1.CatchUpStatus.$Properties;
        }

        /** PeerRole enum. */
        enum PeerRole {

            /** PEER_ROLE_UNSPECIFIED value */
            PEER_ROLE_UNSPECIFIED = 0,

            /** PEER_ROLE_VOTER value */
            PEER_ROLE_VOTER = 1,

            /** PEER_ROLE_LEARNER value */
            PEER_ROLE_LEARNER = 2
        }

        /**
         * Properties of a PeerStatus.
         * @deprecated Use lol.v1.PeerStatus.$Properties instead.
         */
        interface IPeerStatus extends lol.v1.PeerStatus.$Properties {
        }

        /** Represents a PeerStatus. */
        class PeerStatus {

            /**
             * Constructs a new PeerStatus.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.PeerStatus.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** PeerStatus id. */
            id: string;

            /** PeerStatus address. */
            address: string;

            /** PeerStatus role. */
            role: lol.v1.PeerRole;

            /** PeerStatus connected. */
            connected: boolean;

            /** Present at the leader. */
            replication?: (lol.v1.Replication.$Properties|null);

            /** The cluster versions that the peer reported when it last connected; absent if it never has. */
            versions?: (lol.v1.VersionRange.$Properties|null);

            /** The peer's data directory is rejected as a stale copy: this node has seen a later start of it. */
            oldCopy: boolean;

            /**
             * Encodes the specified PeerStatus message. Does not implicitly {@link lol.v1.PeerStatus.verify|verify} messages.
             * @param message PeerStatus message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.PeerStatus.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a PeerStatus message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.PeerStatus & lol.v1.PeerStatus.$Shape} PeerStatus
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.PeerStatus & lol.v1.PeerStatus.$Shape;
        }

        namespace PeerStatus {

            /** Properties of a PeerStatus. */
            interface $Properties {

                /** PeerStatus id */
                id?: (string|null);

                /** PeerStatus address */
                address?: (string|null);

                /** PeerStatus role */
                role?: (lol.v1.PeerRole|null);

                /** PeerStatus connected */
                connected?: (boolean|null);

                /** Present at the leader. */
                replication?: (lol.v1.Replication.$Properties|null);

                /** The cluster versions that the peer reported when it last connected; absent if it never has. */
                versions?: (lol.v1.VersionRange.$Properties|null);

                /** The peer's data directory is rejected as a stale copy: this node has seen a later start of it. */
                oldCopy?: (boolean|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a PeerStatus. */
            type $Shape = lol.v1.PeerStatus.$Properties;
        }

        /** ReplicationState enum. */
        enum ReplicationState {

            /** REPLICATION_STATE_UNSPECIFIED value */
            REPLICATION_STATE_UNSPECIFIED = 0,

            /** REPLICATION_STATE_PROBE value */
            REPLICATION_STATE_PROBE = 1,

            /** REPLICATION_STATE_REPLICATE value */
            REPLICATION_STATE_REPLICATE = 2,

            /** The peer is fetching a snapshot, because the entries that it needs are compacted. */
            REPLICATION_STATE_SNAPSHOT = 3
        }

        /**
         * Properties of a Replication.
         * @deprecated Use lol.v1.Replication.$Properties instead.
         */
        interface IReplication extends lol.v1.Replication.$Properties {
        }

        /** A leader's view of one peer's log. */
        class Replication {

            /**
             * Constructs a new Replication.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.Replication.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** Replication state. */
            state: lol.v1.ReplicationState;

            /** Replication matchIndex. */
            matchIndex: number;

            /** Replication nextIndex. */
            nextIndex: number;

            /** Replication inflightMessages. */
            inflightMessages: number;

            /** Replication inflightBytes. */
            inflightBytes: number;

            /** Milliseconds since the peer's last message in this term. */
            lastContact: number;

            /** In state SNAPSHOT: the offered snapshot. */
            snapshot?: (lol.v1.OfferedSnapshot.$Properties|null);

            /**
             * Milliseconds from the start of a heartbeat round to the peer's response, as last measured; absent before the
             * first.
             */
            roundTrip?: (number|null);

            /** The failure detector's suspicion of the peer; absent if there are too few samples. */
            phi?: (number|null);

            /**
             * Encodes the specified Replication message. Does not implicitly {@link lol.v1.Replication.verify|verify} messages.
             * @param message Replication message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.Replication.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes a Replication message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.Replication & lol.v1.Replication.$Shape} Replication
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.Replication & lol.v1.Replication.$Shape;
        }

        namespace Replication {

            /** Properties of a Replication. */
            interface $Properties {

                /** Replication state */
                state?: (lol.v1.ReplicationState|null);

                /** Replication matchIndex */
                matchIndex?: (number|null);

                /** Replication nextIndex */
                nextIndex?: (number|null);

                /** Replication inflightMessages */
                inflightMessages?: (number|null);

                /** Replication inflightBytes */
                inflightBytes?: (number|null);

                /** Milliseconds since the peer's last message in this term. */
                lastContact?: (number|null);

                /** In state SNAPSHOT: the offered snapshot. */
                snapshot?: (lol.v1.OfferedSnapshot.$Properties|null);

                /**
                 * Milliseconds from the start of a heartbeat round to the peer's response, as last measured; absent before the
                 * first.
                 */
                roundTrip?: (number|null);

                /** The failure detector's suspicion of the peer; absent if there are too few samples. */
                phi?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of a Replication. */
            type $Shape = lol.v1.Replication.$Properties;
        }

        /**
         * Properties of an OfferedSnapshot.
         * @deprecated Use lol.v1.OfferedSnapshot.$Properties instead.
         */
        interface IOfferedSnapshot extends lol.v1.OfferedSnapshot.$Properties {
        }

        /** Represents an OfferedSnapshot. */
        class OfferedSnapshot {

            /**
             * Constructs a new OfferedSnapshot.
             * @param [properties] Properties to set
             */
            constructor(properties?: lol.v1.OfferedSnapshot.$Properties);

            /** Unknown fields preserved while decoding when enabled */
            $unknowns?: Uint8Array[];

            /** OfferedSnapshot index. */
            index: number;

            /** OfferedSnapshot size. */
            size: number;

            /** Bytes that the peer last reported as received. */
            received: number;

            /**
             * Encodes the specified OfferedSnapshot message. Does not implicitly {@link lol.v1.OfferedSnapshot.verify|verify} messages.
             * @param message OfferedSnapshot message or plain object to encode
             * @param [writer] Writer to encode to
             * @returns Writer
             */
            static encode(message: lol.v1.OfferedSnapshot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

            /**
             * Decodes an OfferedSnapshot message from the specified reader or buffer.
             * @param reader Reader or buffer to decode from
             * @param [length] Message length if known beforehand
             * @returns {lol.v1.OfferedSnapshot & lol.v1.OfferedSnapshot.$Shape} OfferedSnapshot
             * @throws {Error} If the payload is not a reader or valid buffer
             * @throws {$protobuf.util.ProtocolError} If required fields are missing
             */
            static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): lol.v1.OfferedSnapshot & lol.v1.OfferedSnapshot.$Shape;
        }

        namespace OfferedSnapshot {

            /** Properties of an OfferedSnapshot. */
            interface $Properties {

                /** OfferedSnapshot index */
                index?: (number|null);

                /** OfferedSnapshot size */
                size?: (number|null);

                /** Bytes that the peer last reported as received. */
                received?: (number|null);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];
            }

            /** Shape of an OfferedSnapshot. */
            type $Shape = lol.v1.OfferedSnapshot.$Properties;
        }
    }
}

export import proto = lol.v1;
export import PeerMessage = lol.v1.PeerMessage;
export import Seat = lol.v1.Seat;
export import SnapshotReplyStatus = lol.v1.SnapshotReplyStatus;
